namespace KvHttp.Settings;

/// <summary>The limits of <c>/v0/batch</c>; the defaults match <c>kv.batch</c>.</summary>
public sealed record BatchSettings
{
    private readonly int? _concurrency;

    public int MaxOperations { get; init; } = 256;

    /// <summary>In bytes. A body with one value of <see cref="HttpSettings.MaxValueSize"/> may exceed it.</summary>
    public int MaxBodySize { get; init; } = 4 << 20;

    /// <summary>Bytes of values after which a batch's further reads get 413.</summary>
    public int MaxResultSize { get; init; } = 4 << 20;

    /// <summary>Batches that run at once at full <see cref="Concurrency"/>; smaller ones count in part.</summary>
    public int MaxOpen { get; init; } = 32;

    /// <summary>Operations of one batch that run at once. Unless it is set, more do while the node has room.</summary>
    public int Concurrency
    {
        get => _concurrency ?? 32;
        init => _concurrency = value;
    }

    internal bool IsConcurrencyAuto => _concurrency is null;
}
