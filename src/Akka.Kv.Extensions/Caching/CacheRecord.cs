using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Akka.Kv.Extensions.Caching;

/// <summary>A cache entry as it is stored: a signature, four little-endian 64-bit numbers, and the value.</summary>
/// <param name="WriteId">Drawn by the Set that stored the value. A renewal changes the version, but not this.</param>
internal sealed record CacheRecord(ulong WriteId, Lifetime Lifetime, ReadOnlySequence<byte> Value)
{
    private const int HeaderSize = 36;

    /// <summary>Gives a version to a key that a Set is about to create. It has expired, so it is a miss.</summary>
    public static byte[] Placeholder { get; } = new CacheRecord(0, default, ReadOnlySequence<byte>.Empty).ToBytes();

    /// <summary>Tells one Set from another. Neither a renewal nor a corrected lead changes it.</summary>
    public ulong SetId =>
        Lifetime.HasLimit ? WriterClock.WithoutLead(WriteId) ^ (ulong)(Lifetime.Limit << 16) : WriteId;

    private static ReadOnlySpan<byte> Signature => "kvc1"u8;

    public static CacheRecord New(Lifetime lifetime, ReadOnlySequence<byte> value) =>
        new(BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))), lifetime, value);

    /// <returns>Null if the cache did not write these bytes.</returns>
    public static CacheRecord? Parse(byte[] stored)
    {
        if (stored.Length < HeaderSize || !stored.AsSpan().StartsWith(Signature))
            return null;
        return new((ulong)Number(0), new(Number(1), Number(2), Number(3)), new(stored.AsMemory(HeaderSize)));

        long Number(int index) => BinaryPrimitives.ReadInt64LittleEndian(Field(stored, index));
    }

    /// <summary>Lets readers with other clocks find the limit, if there is one.</summary>
    /// <param name="lead">The writer's <see cref="RingClock.Lead"/>.</param>
    public CacheRecord WithLead(long lead) =>
        Lifetime.HasLimit ? this with { WriteId = WriterClock.Stamp(WriteId, lead) } : this;

    /// <inheritdoc cref="WriterClock.Skew"/>
    public long? SkewAt(long lead) => Lifetime.HasLimit ? WriterClock.Skew(WriteId, lead) : null;

    public byte[] ToBytes()
    {
        var stored = new byte[HeaderSize + Value.Length];
        Signature.CopyTo(stored);
        ReadOnlySpan<long> numbers = [(long)WriteId, Lifetime.Window, Lifetime.Limit, Lifetime.KeptUntil];
        for (var index = 0; index < numbers.Length; index++)
            BinaryPrimitives.WriteInt64LittleEndian(Field(stored, index), numbers[index]);
        Value.CopyTo(stored.AsSpan(HeaderSize));
        return stored;
    }

    private static Span<byte> Field(byte[] stored, int index) =>
        stored.AsSpan(Signature.Length + (index * sizeof(long)), sizeof(long));
}
