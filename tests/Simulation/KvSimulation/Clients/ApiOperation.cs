using KvHistory;

namespace KvSimulation.Clients;

/// <summary>What a client asks of one key: alone, in a batch, or in a transaction.</summary>
internal sealed record ApiOperation(OperationKind Kind, string Key)
{
    /// <summary>Only a put sends it.</summary>
    public byte[] Value { get; init; } = [];

    public TimeSpan? TimeToLive { get; init; }

    public Precondition? Condition { get; init; }

    /// <summary>Of a plain write that is sent alone.</summary>
    public WriteWindow? Window { get; init; }

    /// <summary>In a transaction: the value that the key must have.</summary>
    public string? IfValue { get; init; }

    /// <summary>In a transaction: a get that only tests its condition.</summary>
    public bool IsCheck { get; init; }

    /// <summary>The amount and the bounds of an increment.</summary>
    public (long By, long? Min, long? Max) Add { get; init; }
}
