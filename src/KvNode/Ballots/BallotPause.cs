using System.Buffers.Binary;

namespace KvNode.Ballots;

/// <summary>The pause after a conflict. With equal pauses, coordinators would keep outbidding each other.</summary>
internal static class BallotPause
{
    public static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(1);

    /// <param name="ballot">It is unique in the ring, so its hash serves as a random number.</param>
    /// <param name="conflicts">How many the request has had before this one.</param>
    /// <returns>Zero after the first conflict, which often only shows that the clock was behind.</returns>
    public static TimeSpan After(Version ballot, int conflicts, TimeSpan longest)
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, ballot.Value);
        var share = XxHash64.Hash(bytes) / (double)ulong.MaxValue;
        var limit = Math.Min(Shortest.Ticks * (Math.Pow(2, conflicts) - 1), longest.Ticks);
        return TimeSpan.FromTicks((long)(share * limit));
    }
}
