namespace KvMessages;

/// <summary>XXH64 with the seed 0. It places the keys on the ring, so its values must never change.</summary>
public static class XxHash64
{
    public static ulong Hash(ReadOnlySpan<byte> data) => System.IO.Hashing.XxHash64.HashToUInt64(data);
}
