namespace KvNode.Replica;

/// <summary>The keys that the <see cref="Sweeper"/> must leave alone until a read has settled them.</summary>
internal sealed record ExpiredIntents(IReadOnlyList<Key> Keys);
