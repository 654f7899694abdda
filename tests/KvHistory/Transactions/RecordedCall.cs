namespace KvHistory.Transactions;

/// <summary>A client's call on one or several keys, with a quorum, and what the client knows of it.</summary>
public sealed record RecordedCall : HistoryEntry
{
    public CallKind Kind { get; init; }

    public int Client { get; init; }

    /// <summary>Number of the node that was asked.</summary>
    public int Node { get; init; }

    /// <summary>Each of another key. A listing or a snapshot has a get for every key that it covers.</summary>
    public required IReadOnlyList<KeyPart> Parts { get; init; }

    /// <summary>A refusal is a 412 or 409 if one part <see cref="KeyPart.HasFailed"/>, or else "not applied".</summary>
    public required Outcome Outcome { get; init; }

    /// <summary>When the client sent it, in ticks of 100 ns.</summary>
    public required long Start { get; init; }

    /// <summary>When the client had its answer or gave up, in ticks of 100 ns.</summary>
    public required long End { get; init; }

    /// <summary>For a snapshot: when the client knew that its view was open; null = only at the end.</summary>
    public long? OpenedAt { get; init; }

    /// <summary>HTTP status of a failure; null without one.</summary>
    public int? Status { get; init; }

    /// <summary>Null = it may take any value with an expiry for live, or for expired.</summary>
    public ClockReadings? Clocks { get; init; }

    public override long Time => Start;

    public bool IsAcknowledged => Outcome == Outcome.Acknowledged;

    /// <summary>The store has carried it out, be it by finding that it does not apply.</summary>
    public bool IsDecided => IsAcknowledged || Parts.Any(part => part.HasFailed);

    public bool Writes => Parts.Any(part => part.IsWrite);

    internal bool IsScan => Kind is CallKind.Listing or CallKind.Snapshot;

    internal string Question => $"{Word(Kind)} {string.Join(", ", Parts.Select(part => part.Question))}";

    internal string Answer => IsAcknowledged
        ? string.Join(", ", Parts.Select(part => part.Answer))
        : Parts.FirstOrDefault(part => part.HasFailed)?.Answer ?? Word(Outcome);

    /// <summary>One line, with times in milliseconds.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{new TimeSpan(Start).TotalMilliseconds:F3}..{new TimeSpan(End).TotalMilliseconds:F3} ms c{Client} n{Node} "
        + $"{Question}: {Answer}{(Status is { } status ? $" ({status})" : "")}");

    internal static string Word(Enum value) => value.ToString().ToLowerInvariant();
}

public enum CallKind
{
    Transaction,

    /// <summary>A get, a plain or conditional write, an increment or an expiry change. It has one part.</summary>
    SingleKey,

    /// <summary>Without a view: each key stands alone.</summary>
    Listing,

    /// <summary>A complete listing through a view.</summary>
    Snapshot,
}
