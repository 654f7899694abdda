namespace KvHttp.Traffic;

/// <summary>What has become of a client's request to the store.</summary>
internal enum Outcome
{
    /// <summary>Served, including "not found", a false condition, and a value that takes no increment.</summary>
    Ok,

    /// <summary>Nothing was done: the node, or the client's share of it, was full.</summary>
    Refused,

    /// <summary>Too few replicas answered, or an internal error occurred.</summary>
    Failed,
}
