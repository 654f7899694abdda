namespace KvHistory.Tests.Transactions;

/// <summary>Calls in a line. Each begins at the given tick, and lasts for five unless it says otherwise.</summary>
internal static class Calls
{
    public static RecordedCall Applied(long start, params KeyPart[] parts) =>
        new() { Parts = parts, Outcome = Outcome.Acknowledged, Start = start, End = start + 5 };

    public static RecordedCall Unknown(long start, params KeyPart[] parts) =>
        Applied(start, parts) with { Outcome = Outcome.Unknown };

    public static RecordedCall Refused(long start, params KeyPart[] parts) =>
        Applied(start, parts) with { Outcome = Outcome.Refused };

    public static RecordedCall Listing(long start, params KeyPart[] parts) =>
        Applied(start, parts) with { Kind = CallKind.Listing, End = start + 100 };

    public static RecordedCall Snapshot(long start, params KeyPart[] parts) =>
        Listing(start, parts) with { Kind = CallKind.Snapshot, OpenedAt = start + 5 };

    public static RecordedCall Alone(this RecordedCall call) => call with { Kind = CallKind.SingleKey };

    public static KeyPart If(this KeyPart part, ulong tag) => part with { Condition = Precondition.Match(tag) };

    public static KeyPart IfAbsent(this KeyPart part) => part with { Condition = Precondition.Absent };

    public static KeyPart Failing(this KeyPart part, ulong? tag) => part with { HasFailed = true, Tag = tag };

    public static KeyPart NotAdded(this KeyPart part, string? at = null) =>
        part with { HasFailed = true, IsNotAdded = true, Value = at };

    public static KeyPart Add(string key, long by, string? sum = null, ulong? tag = null) =>
        new(OperationKind.Add, key) { By = by, Value = sum, Tag = tag };
}
