namespace KvHistory;

/// <summary>
/// One operation of a client on one key. Every value is written once: so a read tells which write it saw.
/// </summary>
public sealed record Operation : HistoryEntry
{
    /// <summary>Number of the client. One client waits for each answer before it goes on.</summary>
    public required int Client { get; init; }

    /// <summary>Number of the node that was asked.</summary>
    public required int Node { get; init; }

    public required OperationKind Kind { get; init; }

    public required string Key { get; init; }

    /// <summary>What was put or read, the sum, or the counter at a bound; null: none, or no answer.</summary>
    public string? Value { get; init; }

    /// <summary>What had to hold for a write to apply; null = nothing.</summary>
    public Precondition? Condition { get; init; }

    /// <summary>The write window of a plain write; null = it may have any version.</summary>
    public WriteWindow? Window { get; init; }

    /// <summary>The <c>Kv-Not-After</c> of a write, in milliseconds since the Unix epoch; null = none.</summary>
    public long? NotAfter { get; init; }

    /// <summary>The increment of an <see cref="OperationKind.Add"/>; null elsewhere.</summary>
    public Increment? Increment { get; init; }

    /// <summary>
    /// The new expiry of an <see cref="OperationKind.Expire"/>; null if that removes the expiry, and elsewhere.
    /// </summary>
    public NewExpiry? NewExpiry { get; init; }

    /// <summary>How many replicas had to answer.</summary>
    public required int Ack { get; init; }

    /// <summary>How many replicas were asked.</summary>
    public required int From { get; init; }

    public required Outcome Outcome { get; init; }

    /// <summary>When the client sent it, in ticks of 100 ns.</summary>
    public required long Start { get; init; }

    /// <summary>When the client had its answer or gave up, in ticks of 100 ns.</summary>
    public required long End { get; init; }

    /// <summary>The tag that was written, read or named by a 412; null where the answer has none.</summary>
    public ulong? Version { get; init; }

    /// <summary>HTTP status of the answer; null without one.</summary>
    public int? Status { get; init; }

    /// <summary>
    /// When the value that was written or read expires, in milliseconds since the Unix epoch; null = never, or no
    /// value.
    /// </summary>
    public long? ExpiresAt { get; init; }

    /// <summary>
    /// Of a put with a time to live: by how many milliseconds the expiry may be later than <see cref="ExpiresAt"/>.
    /// </summary>
    public long ExpirySlack { get; init; }

    /// <summary>The clock readings of a read or a conditional write where values expire; null elsewhere.</summary>
    public ClockReadings? Clocks { get; init; }

    public override long Time => Start;

    public bool IsWrite => Kind != OperationKind.Get;

    /// <summary>Any two quorums of the same replicas have one in common.</summary>
    public bool IsQuorum => 2 * Ack > From;

    public bool IsAcknowledged => Outcome == Outcome.Acknowledged;

    /// <summary>It is a write that has taken effect, or may yet.</summary>
    public bool MayApply => IsWrite && Outcome != Outcome.Refused;

    /// <summary>It was refused with 412, and so has read the key's tag.</summary>
    public bool IsConditionFailed => this is { Condition: not null, Outcome: Outcome.Refused, Status: 412 };

    /// <summary>It got 409, and so has found no number, or one that would overflow or pass a bound.</summary>
    public bool IsNotAdded => this is { Kind: OperationKind.Add, Outcome: Outcome.Refused, Status: 409 };

    /// <summary>The store has carried it out, be it by finding that it does not apply.</summary>
    public bool IsDecided => IsAcknowledged || IsConditionFailed || IsNotAdded;

    /// <summary>What it writes depends on the key's state.</summary>
    public bool NeedsBallot => Condition is not null || Kind == OperationKind.Add;

    /// <summary>The store has said what it knows, and does nothing more for it.</summary>
    public bool IsAnswered => IsAcknowledged || Status is not null;

    /// <summary>This one had ended before the other began. Equal times are taken as concurrent.</summary>
    public bool Precedes(Operation other) => End < other.Start;

    /// <summary>
    /// What one replica took may be older by the version that was answered than it is: a node that has heard no other
    /// one does not know the time. Such versions, and few others, have an odd counter, which is in the bits from 10 on.
    /// </summary>
    public bool MayBeNewerThan(Operation other) => Version is null || Version >= other.Version
        || (Ack == 1 && ulong.IsOddInteger(Version.Value >> 10));

    /// <summary>
    /// True when this read may take what was written for nothing: it is a deletion, or a value that may have expired.
    /// </summary>
    public bool MayMiss(Operation write) =>
        write.Value is null || (Clocks is not null && Clocks.MayRuleOut(write.ExpiresAt));

    /// <summary>One line, with times in milliseconds.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Milliseconds(Start)}..{Milliseconds(End)} ms c{Client} n{Node} {What()}{Terms} {Ack}/{From}: {Answer()}");

    /// <summary>The condition, increment, new expiry, window and deadline, each with a space before it.</summary>
    internal string Terms => (Condition is null ? "" : $" if {Condition}") + (Increment is null ? "" : $" {Increment}")
        + (NewExpiry is null ? "" : $" {NewExpiry}") + (Window is null ? "" : $" {Window}")
        + (NotAfter is { } deadline ? string.Create(CultureInfo.InvariantCulture, $" not-after {deadline}") : "");

    private static string Milliseconds(long ticks) =>
        TimeSpan.FromTicks(ticks).TotalMilliseconds.ToString("F3", CultureInfo.InvariantCulture);

    private string What() => Kind switch
    {
        OperationKind.Put => $"put {Key} = {Value}",
        OperationKind.Delete => $"delete {Key}",
        OperationKind.Add => $"add {Key}",
        OperationKind.Expire => $"expire {Key}",
        _ => $"get {Key}",
    };

    private string Answer()
    {
        var answer = Kind is OperationKind.Get or OperationKind.Add && IsAcknowledged
            ? Value ?? "not found"
            : Outcome.ToString().ToLowerInvariant() + (IsNotAdded && Value is not null ? $" at {Value}" : "");
        var version = Version is { } known ? $" version {known:x16}" : "";
        var expiry = ExpiresAt is { } expiresAt ? $" expires {expiresAt}" : "";
        var slack = ExpirySlack > 0 ? $"+{ExpirySlack}" : "";
        var clocks = Clocks is { } read ? $" clock {read.Earliest}..{read.Latest}" : "";
        return answer + version + (Status is { } status ? $" ({status})" : "") + expiry + slack + clocks;
    }
}
