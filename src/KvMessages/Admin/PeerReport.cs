namespace KvMessages.Admin;

/// <summary>A node of the ring as another one sees it.</summary>
/// <param name="Address">Its name in the ring.</param>
/// <param name="State"><c>up</c>, <c>slow</c> (asked one request at a time, to try) or <c>down</c> (not asked).
/// </param>
/// <param name="Reason">Why it is not up; null = it is.</param>
/// <param name="SilentMs">How long nothing was heard of it.</param>
/// <param name="ReadP50Ms">Latency of reads there.</param>
/// <param name="OpenQuestions">Sent there and not answered yet.</param>
public sealed record PeerReport(
    string Address, string State, string? Reason, double SilentMs, double ReadP50Ms, double ReadP95Ms,
    int OpenQuestions);
