using System.Buffers.Binary;
using System.Text;

namespace KvMessages;

/// <summary>
/// The keys in which transactions keep their records. Their first byte occurs in no UTF-8, so they sort after all
/// keys of clients. They are replicated, repaired and backed up like those.
/// </summary>
internal static class HiddenKeys
{
    public const byte Marker = 0xFE;

    /// <summary>The bytes before the client's key in that of an image: the marker, the kind and the view.</summary>
    public const int ImageHeader = 2 + sizeof(ulong);

    /// <summary>A slot's number is its node's ordinal times this, plus its index.</summary>
    public const int SlotsPerNode = 64;

    /// <summary>So many that some keep a majority in any outage that leaves a good share of the keys one.</summary>
    public const int VetoKeys = 64;

    private const byte ImageKind = (byte)'i';
    private const byte SlotKind = (byte)'s';
    private const byte ViewsKind = (byte)'v';
    private const byte VetoKind = (byte)'x';

    /// <summary>Holds the list of the open views.</summary>
    public static Key Views { get; } = Key.FromUtf8([Marker, ViewsKind]);

    /// <summary>The range of all slots; the end is excluded.</summary>
    public static (Key Start, Key End) Slots { get; } = RangeOf(SlotKind);

    /// <summary>The range of all images; the end is excluded.</summary>
    public static (Key Start, Key End) Images { get; } = RangeOf(ImageKind);

    /// <summary>The range of all veto keys; the end is excluded.</summary>
    public static (Key Start, Key End) Vetoes { get; } = RangeOf(VetoKind);

    /// <param name="number">Below <see cref="VetoKeys"/>.</param>
    public static Key Veto(int number) => Key.FromUtf8([Marker, VetoKind, (byte)number]);

    public static Key Slot(ushort number) => Key.FromUtf8([Marker, SlotKind, (byte)(number >> 8), (byte)number]);

    public static bool IsSlot(Key key) => key.Utf8.Span is [Marker, SlotKind, _, _];

    public static ushort NumberOf(Key slot) => BinaryPrimitives.ReadUInt16BigEndian(slot.Utf8.Span[2..]);

    /// <summary>A view's images sort as their keys do.</summary>
    public static Key Image(Version view, Key key) => Image(view.Value, key.Utf8.Span);

    /// <summary>The lowest key above all images of the view.</summary>
    public static Key EndOfImages(Version view) => Image(view.Value + 1, []);

    public static Version ViewOf(Key image) => new(BinaryPrimitives.ReadUInt64BigEndian(image.Utf8.Span[2..]));

    /// <summary>The client's key that an image is of.</summary>
    public static Key SubjectOf(Key image) => Key.FromUtf8(image.Utf8.Span[ImageHeader..]);

    /// <summary>For messages.</summary>
    public static string NameOf(Key hidden) => hidden.Utf8.Span switch
    {
        [_, ViewsKind] => "(views)",
        [_, VetoKind, var number] => $"(veto {number})",
        [_, SlotKind, _, _] => $"(slot {NumberOf(hidden) % SlotsPerNode} of node {NumberOf(hidden) / SlotsPerNode})",
        [_, ImageKind, ..] and { Length: > ImageHeader } image =>
            $"(image of {Encoding.UTF8.GetString(image[ImageHeader..])} in view {ViewOf(hidden)})",
        var other => $"(hidden key {Convert.ToHexStringLower(other)})",
    };

    private static (Key Start, Key End) RangeOf(byte kind) =>
        (Key.FromUtf8([Marker, kind]), Key.FromUtf8([Marker, (byte)(kind + 1)]));

    private static Key Image(ulong view, ReadOnlySpan<byte> key)
    {
        Span<byte> bytes = stackalloc byte[ImageHeader + key.Length];
        (bytes[0], bytes[1]) = (Marker, ImageKind);
        BinaryPrimitives.WriteUInt64BigEndian(bytes[2..], view);
        key.CopyTo(bytes[ImageHeader..]);
        return Key.FromUtf8(bytes);
    }
}
