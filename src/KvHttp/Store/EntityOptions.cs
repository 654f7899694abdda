using KvMessages.Sampling;

namespace KvHttp.Store;

/// <summary>A validated entity request, without its body.</summary>
internal readonly record struct EntityOptions(
    Operation Operation, Key Key, Quorum Quorum, TimeSpan Timeout, long? ExpiresAt, Quorum Given)
{
    /// <inheritdoc cref="PutEntity.TimeToLive"/>
    public long? TimeToLive { get; init; }

    /// <inheritdoc cref="PutEntity.KeepsExpiry"/>
    public bool KeepsExpiry { get; init; }

    /// <inheritdoc cref="ClientRequest.Condition"/>
    public Condition? Condition { get; init; }

    /// <inheritdoc cref="ClientRequest.Window"/>
    public StampWindow? Window { get; init; }

    /// <inheritdoc cref="ClientRequest.NotAfter"/>
    public long? NotAfter { get; init; }

    /// <summary>An increment's amount.</summary>
    public long By { get; init; }

    public CounterBounds? Bounds { get; init; }

    public bool IsWrite => Operation != Operation.Get;

    public Target Target => new(Quorum, Key);

    /// <summary>Besides a PUT's value, each replica's message or journal event holds a copy.</summary>
    public int Copies => 1 + Quorum.From;

    public ClientRequest ToRequest(ReadOnlyMemory<byte> value, MemoryLease memory, TrailRef trail = default) =>
        Operation switch
        {
            Operation.Put => new PutEntity(Key, Quorum, Timeout, value, ExpiresAt)
            {
                Given = Given,
                TimeToLive = TimeToLive,
                KeepsExpiry = KeepsExpiry,
                Condition = Condition,
                Window = Window,
                NotAfter = NotAfter,
                Memory = memory,
                Trail = trail,
            },
            Operation.Delete => new DeleteEntity(Key, Quorum, Timeout)
            {
                Given = Given,
                Condition = Condition,
                Window = Window,
                NotAfter = NotAfter,
                Memory = memory,
                Trail = trail,
            },
            Operation.Add => new AddEntity(Key, Quorum, Timeout, By)
            {
                Given = Given,
                TimeToLive = TimeToLive,
                Bounds = Bounds,
                Memory = memory,
                Trail = trail,
            },
            Operation.Expire => new ExpireEntity(Key, Quorum, Timeout, Condition)
            {
                Given = Given,
                TimeToLive = TimeToLive,
                NotAfter = NotAfter,
                Memory = memory,
                Trail = trail,
            },
            _ => new GetEntity(Key, Quorum, Timeout) { Given = Given, Memory = memory, Trail = trail },
        };
}
