namespace KvCommands.Bulk;

/// <summary>What a bulk command knows of its ring, so that it is not resumed with another one.</summary>
/// <param name="Identity">Null if no node has told it.</param>
internal sealed record RingFingerprint(IReadOnlyList<Uri> Nodes, string? Identity = null)
{
    /// <summary>Identities decide if both are known. Otherwise one shared URL has to do.</summary>
    /// <returns>The fingerprint to keep from now on.</returns>
    /// <exception cref="CommandFailure">This is, or may be, another ring.</exception>
    public RingFingerprint Continue(RingFingerprint earlier)
    {
        var urls = string.Join(',', earlier.Nodes.Select(Show));
        if (Identity is not null && earlier.Identity is not null)
        {
            return Identity == earlier.Identity ? this : throw CommandFailure.Usage(
                $"The interrupted run used the ring {earlier.Identity} at {urls}, but this is the ring {Identity}. "
                + "Name that ring with --url, or start over without --resume.");
        }

        return Nodes.Intersect(earlier.Nodes).Any()
            ? this with { Identity = Identity ?? earlier.Identity }
            : throw CommandFailure.Usage(
                $"The interrupted run used {urls}, and this one uses none of these URLs. If it is the same ring, add "
                + "one of them to --url, even if that node is down. Otherwise start over without --resume.");
    }

    public bool IsSameRingAs(RingFingerprint other) =>
        Identity is null || other.Identity is null ? Nodes.Intersect(other.Nodes).Any() : Identity == other.Identity;

    public static string Show(Uri node) => node.AbsoluteUri.TrimEnd('/');
}
