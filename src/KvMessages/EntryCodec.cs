using System.Buffers.Binary;

namespace KvMessages.Wire;

/// <summary>
/// An entry's stored form, without its key: 8 bytes of version, 1 byte of flags, 8 bytes of expiry, 8 bytes of tag and
/// 18 bytes of intent if the flags say so, then the value. Numbers are big-endian, so stored forms sort by version.
/// Only a lifted entry stores a tag; the <c>ETag</c> of any other is its first 8 bytes.
/// </summary>
public static class EntryCodec
{
    /// <summary>The stored length of a tombstone with a tag, in bytes.</summary>
    internal const int MaxTombstoneSize = HeaderSize + sizeof(ulong);

    /// <summary>The most bytes that precede the value in a stored form.</summary>
    internal const int MaxHeaderSize = HeaderSize + sizeof(long) + sizeof(ulong) + Intent.Size;

    private const byte TombstoneFlag = 1;
    private const byte ExpiresFlag = 2;
    private const byte PurgeFlags = 4 | TombstoneFlag;
    private const byte TagFlag = 8;
    private const byte PromiseFlags = 16 | TombstoneFlag;
    private const byte IntentFlag = 32;
    private const int HeaderSize = sizeof(ulong) + 1;

    /// <summary>Length of the stored form, in bytes.</summary>
    public static int SizeOf(Entry entry) =>
        HeaderSize + (entry.ExpiresAt.HasValue ? sizeof(long) : 0) + (entry.IsLifted ? sizeof(ulong) : 0)
        + (entry.Intent is null ? 0 : Intent.Size) + entry.Value.Length;

    /// <summary>
    /// Writes the stored form to the start of <paramref name="destination"/>, which has room for <see cref="SizeOf"/>
    /// bytes.
    /// </summary>
    /// <exception cref="SerializationException">The entry has no version, or a tag that is not below it.</exception>
    public static void Write(Entry entry, Span<byte> destination)
    {
        BinaryPrimitives.WriteUInt64BigEndian(destination, Checked(entry.Version.Value));
        destination[sizeof(ulong)] = FlagsOf(entry);
        destination = destination[HeaderSize..];
        if (entry.ExpiresAt is { } expiresAt)
        {
            BinaryPrimitives.WriteInt64BigEndian(destination, expiresAt);
            destination = destination[sizeof(long)..];
        }

        if (entry.IsLifted)
        {
            BinaryPrimitives.WriteUInt64BigEndian(destination, Checked(entry.Tag, entry.Version).Value);
            destination = destination[sizeof(ulong)..];
        }

        if (entry.Intent is { } intent)
        {
            intent.Write(destination);
            destination = destination[Intent.Size..];
        }

        entry.Value.Span.CopyTo(destination);
    }

    public static byte[] ToBytes(Entry entry)
    {
        var bytes = GC.AllocateUninitializedArray<byte>(SizeOf(entry));
        Write(entry, bytes);
        return bytes;
    }

    /// <summary>
    /// Reads a stored form. The entry's value is a slice of <paramref name="stored"/>, not a copy: the bytes must not
    /// change.
    /// </summary>
    /// <exception cref="SerializationException">The bytes are no stored form.</exception>
    public static Entry Read(Key key, ReadOnlyMemory<byte> stored)
    {
        if (stored.Length < HeaderSize)
            throw new SerializationException($"a stored entry needs at least {HeaderSize} bytes, not {stored.Length}");
        var version = VersionOf(stored.Span);
        var flags = stored.Span[sizeof(ulong)];
        var body = stored[HeaderSize..];
        if ((flags & ~TagFlag) is not (0 or TombstoneFlag or ExpiresFlag or IntentFlag or (IntentFlag | ExpiresFlag)))
            throw new SerializationException($"unknown flags 0x{flags:x2} in a stored entry");
        long? expiresAt = (flags & ExpiresFlag) == 0 ? null : (long)Take(ref body, "expiry");
        var tag = (flags & TagFlag) == 0 ? version : Checked(new Version(Take(ref body, "tag")), version);
        var intent = (flags & IntentFlag) == 0 ? null : Intent.Read(body.Span);
        var entry = (flags & TombstoneFlag) != 0 ? Tombstone(key, tag, body)
            : intent is null ? Entry.Put(key, tag, body, expiresAt)
            : Entry.Put(key, tag, body[Intent.Size..], expiresAt).WithIntent(intent);
        return tag == version ? entry : entry.Lift(version);
    }

    /// <summary>Like <see cref="Read"/>, but also accepts a purge or a promise, which only a journal holds.</summary>
    internal static Entry ReadJournaled(Key key, ReadOnlyMemory<byte> stored) => stored.Span switch
    {
        { Length: HeaderSize } and [.., PurgeFlags] => Entry.Purge(key, VersionOf(stored.Span)),
        { Length: HeaderSize } and [.., PromiseFlags] => Entry.Promise(key, VersionOf(stored.Span)),
        _ => Read(key, stored),
    };

    /// <summary>Whether <see cref="Read"/> would return a tombstone. It neither allocates nor throws.</summary>
    internal static bool IsTombstone(ReadOnlySpan<byte> stored)
    {
        if (stored.Length < HeaderSize)
            return false;
        var version = BinaryPrimitives.ReadUInt64BigEndian(stored);
        return (stored.Length, stored[sizeof(ulong)]) switch
        {
            (HeaderSize, TombstoneFlag) => version > 0,
            (MaxTombstoneSize, TombstoneFlag | TagFlag) =>
                BinaryPrimitives.ReadUInt64BigEndian(stored[HeaderSize..]) is > 0 and var tag && tag < version,
            _ => false,
        };
    }

    private static byte FlagsOf(Entry entry) =>
        (byte)(KindOf(entry) | (entry.IsLifted ? TagFlag : 0) | (entry.Intent is null ? 0 : IntentFlag));

    private static byte KindOf(Entry entry) => entry switch
    {
        { IsPurge: true } => PurgeFlags,
        { IsPromise: true } => PromiseFlags,
        { IsTombstone: true } => TombstoneFlag,
        { ExpiresAt: not null } => ExpiresFlag,
        _ => 0,
    };

    private static Version VersionOf(ReadOnlySpan<byte> stored) =>
        new(Checked(BinaryPrimitives.ReadUInt64BigEndian(stored)));

    private static ulong Take(ref ReadOnlyMemory<byte> body, string field)
    {
        if (body.Length < sizeof(ulong))
            throw new SerializationException($"a stored entry's {field} has {body.Length} of {sizeof(ulong)} bytes");
        var number = BinaryPrimitives.ReadUInt64BigEndian(body.Span);
        body = body[sizeof(ulong)..];
        return number;
    }

    private static Entry Tombstone(Key key, Version version, ReadOnlyMemory<byte> rest) => rest.IsEmpty
        ? Entry.Tombstone(key, version)
        : throw new SerializationException($"a stored tombstone is followed by {rest.Length} bytes");

    private static ulong Checked(ulong version) =>
        version > 0 ? version : throw new SerializationException("an entry's version is 0, which is invalid");

    private static Version Checked(Version tag, Version version) => tag != Version.None && tag < version
        ? tag
        : throw new SerializationException($"an entry's tag {tag} is not between 0 and its version {version}");
}
