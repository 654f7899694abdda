namespace KvHttp.Audit;

/// <summary>What a client asks for, and of which keys: one key, a prefix, a range, or keys that are unknown.</summary>
internal readonly record struct AuditSubject(string Operation, bool IsWrite)
{
    public string? Key { get; init; }

    public string? Prefix { get; init; }

    /// <summary>Where a later page of the prefix begins.</summary>
    public Key? After { get; init; }

    public Key? Start { get; init; }

    /// <summary>Exclusive; null = up to the last key.</summary>
    public Key? End { get; init; }

    public static AuditSubject Of(Operation operation, string? key) => operation switch
    {
        Traffic.Operation.Get => new("get", IsWrite: false) { Key = key },
        Traffic.Operation.Put => new("put", IsWrite: true) { Key = key },
        Traffic.Operation.Delete => new("delete", IsWrite: true) { Key = key },
        Traffic.Operation.Add => new("add", IsWrite: true) { Key = key },
        Traffic.Operation.Expire => new("expire", IsWrite: true) { Key = key },
        _ => throw new ArgumentOutOfRangeException(nameof(operation), operation, "not an operation on one key"),
    };

    /// <summary>Whether any of its keys can begin with the prefix. Unknown keys can.</summary>
    public bool Overlaps(string audited)
    {
        if (Key is not null)
            return Key.StartsWith(audited, StringComparison.Ordinal);
        if (Prefix is not null)
        {
            return Prefix.StartsWith(audited, StringComparison.Ordinal)
                || audited.StartsWith(Prefix, StringComparison.Ordinal);
        }

        if (Start is null)
            return true;
        var keys = KeyPrefix.Of(audited);
        return (keys.End is null || Start.CompareTo(keys.End) < 0) && (End is null || End.CompareTo(keys.Start) > 0);
    }
}
