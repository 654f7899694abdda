namespace KvNode.Ring;

/// <summary>
/// The ordinals that a node may give to new members. Each ordinal has exactly one giver, so nodes that add members
/// concurrently never give out the same one.
/// <para>The n first members have the ordinals below n. The ordinal r + n * q (r below n) is given by r + n * p, where
/// p is q without its highest bit. This forms a binomial tree under each first member.</para>
/// </summary>
internal static class Ordinals
{
    /// <summary>The giver's ordinals, in ascending order.</summary>
    /// <param name="giver">The ordinal of the node that adds a member.</param>
    /// <param name="founders">How many first members the ring had.</param>
    public static IEnumerable<int> GivenBy(int giver, int founders)
    {
        var (root, branch) = (giver % founders, giver / founders);
        for (var bit = 1; root + founders * (branch | bit) < HashRing.MaxMembers; bit <<= 1)
        {
            if (bit > branch)
                yield return root + founders * (branch | bit);
        }
    }
}
