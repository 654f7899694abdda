namespace KvBench.Clients;

/// <summary>An entry of a listing.</summary>
/// <param name="Version">Our tag, or etcd's <c>mod_revision</c>.</param>
internal sealed record ListedEntry(string Key, long Version, ReadOnlyMemory<byte> Value);
