using System.Buffers.Binary;

namespace KvNode.Transactions.Rules;

/// <summary>
/// The value of <see cref="HiddenKeys.Views"/>: for each open view its id, expiry and prefix, as <see cref="Fields"/>.
/// </summary>
internal sealed record ViewList(IReadOnlyList<View> Open)
{
    private const int IdAndExpirySize = 2 * sizeof(ulong);

    public static ViewList Empty { get; } = new([]);

    public static ViewList In(Entry? entry)
    {
        if (entry is not { IsTombstone: false, Value: var rest })
            return Empty;
        var open = new List<View>();
        while (!rest.IsEmpty)
        {
            var id = new Version(Fields.TakeNumber(ref rest));
            var expiresAt = (long)Fields.TakeNumber(ref rest);
            var prefix = Fields.Take(ref rest);
            open.Add(new View(id, expiresAt, KeyPrefix.Of(prefix.IsEmpty ? null : Key.FromUtf8(prefix.Span))));
        }

        return new ViewList(open);
    }

    public static byte[] ToBytes(IReadOnlyList<View> open)
    {
        var bytes = new byte[open.Sum(view => IdAndExpirySize + Fields.Header + view.Prefix.Utf8.Length)];
        var rest = bytes.AsSpan();
        foreach (var view in open)
        {
            BinaryPrimitives.WriteUInt64BigEndian(rest, view.Id.Value);
            BinaryPrimitives.WriteInt64BigEndian(rest[sizeof(ulong)..], view.ExpiresAt);
            rest = rest[IdAndExpirySize..];
            view.Prefix.Utf8.Span.CopyTo(Fields.Reserve(ref rest, view.Prefix.Utf8.Length));
        }

        return bytes;
    }

    public View? Find(Version id) => Open.FirstOrDefault(view => view.Id == id);

    public List<View> UnexpiredAt(long now) => [.. Open.Where(view => view.ExpiresAt > now)];
}

/// <summary>
/// A cut between transactions, at which a snapshot reads. The transactions after the cut keep <see cref="Images"/> of
/// the keys that they write under the view's prefix.
/// </summary>
/// <param name="ExpiresAt">From then on any node may close the view. It stays in force until one does.</param>
internal sealed record View(Version Id, long ExpiresAt, KeyPrefix Prefix);
