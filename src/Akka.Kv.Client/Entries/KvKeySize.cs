namespace Akka.Kv.Client;

/// <summary>A key with the size of its value.</summary>
/// <param name="Key">The key.</param>
/// <param name="Size">The bytes of the value.</param>
public sealed record KvKeySize(string Key, int Size);
