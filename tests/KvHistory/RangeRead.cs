namespace KvHistory;

/// <summary>A client reads the entries of a part of the key space, in the order of the keys. Keys are ASCII.</summary>
public sealed record RangeRead : HistoryEntry
{
    public required int Client { get; init; }

    /// <summary>Number of the node that was asked.</summary>
    public required int Node { get; init; }

    /// <summary>True: what the cluster holds; false: what the node holds.</summary>
    public required bool IsCluster { get; init; }

    /// <summary>The first key, included.</summary>
    public required string FirstKey { get; init; }

    /// <summary>Excluded; null = after the last key.</summary>
    public string? EndKey { get; init; }

    /// <summary>At most this many entries; null = all.</summary>
    public int? Limit { get; init; }

    /// <summary>
    /// A key's folder ends with its first one; null = there are none. A folder's item is its first key, without value.
    /// </summary>
    public string? Delimiter { get; init; }

    public required RangeOutcome Outcome { get; init; }

    /// <summary>When the client asked, in ticks of 100 ns.</summary>
    public required long Start { get; init; }

    /// <summary>When the last chunk had come or the client gave up, in ticks of 100 ns.</summary>
    public required long End { get; init; }

    public required ClockReadings Clocks { get; init; }

    /// <summary>What came, in this order.</summary>
    public required IReadOnlyList<RangeItem> Items { get; init; }

    public override long Time => Start;

    /// <summary>Each entry outside folders as a read of its own, with no quorum.</summary>
    public IEnumerable<Operation> Reads => Items.Where(item => FolderOf(item.Key) is null).Select(item => new Operation
    {
        Client = Client,
        Node = Node,
        Kind = OperationKind.Get,
        Key = item.Key,
        Value = item.Value,
        Ack = 0,
        From = 0,
        Outcome = KvHistory.Outcome.Acknowledged,
        Start = Start,
        End = End,
        Version = item.Version,
        ExpiresAt = item.ExpiresAt,
        Clocks = Clocks,
    });

    public bool IsInRange(string key) => string.CompareOrdinal(key, FirstKey) >= 0
        && (EndKey is null || string.CompareOrdinal(key, EndKey) < 0);

    /// <returns>Null for a key that lies in no folder.</returns>
    public string? FolderOf(string key) =>
        Delimiter is not null && key.IndexOf(Delimiter, StringComparison.Ordinal) is >= 0 and var index
            ? key[..(index + Delimiter.Length)]
            : null;

    /// <summary>
    /// True when it tells whether there is a value of this key: behind the limit, or its folder's item, it does not.
    /// </summary>
    public bool Tells(string key) => Outcome == RangeOutcome.Complete && IsInRange(key)
        && (Items.Count != Limit || string.CompareOrdinal(key, Items[^1].Key) <= 0)
        && (FolderOf(key) is not { } folder || !Items.Any(item =>
            item.Key.StartsWith(folder, StringComparison.Ordinal) && string.CompareOrdinal(item.Key, key) < 0));

    /// <summary>One line, with times in milliseconds and without the entries.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{new TimeSpan(Start).TotalMilliseconds:F3}..{new TimeSpan(End).TotalMilliseconds:F3} ms c{Client} n{Node} "
        + $"{Question}: {Answer} clock {Clocks.Earliest}..{Clocks.Latest}");

    internal string Question => $"{(IsCluster ? "cluster's" : "own")} range {FirstKey}..{EndKey}"
        + (Limit is { } limit ? $" limit {limit}" : "")
        + (Delimiter is null ? "" : $" in folders by {Delimiter}");

    internal string Answer => $"{Outcome.ToString().ToLowerInvariant()} with {Items.Count} entries";
}
