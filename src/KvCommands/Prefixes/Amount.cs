namespace KvCommands.Prefixes;

/// <summary>A number of keys, and the bytes of their values.</summary>
internal readonly record struct Amount(long Keys, long Bytes)
{
    public static Amount operator +(Amount left, Amount right) => new(left.Keys + right.Keys, left.Bytes + right.Bytes);
}
