using System.Buffers.Binary;

namespace KvNode.Transactions.Rules;

/// <summary>
/// The value of <see cref="HiddenKeys.Views"/>: for each open view its id, expiry and prefix, as <see cref="Fields"/>.
/// A view with <see cref="View.Vetoes"/> follows a record that has them as its id, and the expiry 0. A release without
/// vetoes, which may get the list from a backup, takes that record for an expired view.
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
        var vetoes = 0UL;
        while (!rest.IsEmpty)
        {
            var id = new Version(Fields.TakeNumber(ref rest));
            var expiresAt = (long)Fields.TakeNumber(ref rest);
            var prefix = Fields.Take(ref rest) is { IsEmpty: false } utf8 ? Key.FromUtf8(utf8.Span) : null;
            if (expiresAt != 0)
                open.Add(new View(id, expiresAt, KeyPrefix.Of(prefix)) { Vetoes = vetoes });
            vetoes = expiresAt == 0 ? id.Value : 0;
        }

        return new ViewList(open);
    }

    public static byte[] ToBytes(IReadOnlyList<View> open)
    {
        var records = open.SelectMany(RecordsOf).ToList();
        var bytes = new byte[records.Sum(view => IdAndExpirySize + Fields.Header + view.Prefix.Utf8.Length)];
        var rest = bytes.AsSpan();
        foreach (var view in records)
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

    private static View[] RecordsOf(View view) =>
        view.Vetoes == 0 ? [view] : [new View(new Version(view.Vetoes), ExpiresAt: 0, KeyPrefix.Empty), view];
}

/// <summary>
/// A cut between transactions, at which a snapshot reads. The transactions after the cut keep <see cref="Images"/> of
/// the keys that they write under the view's prefix.
/// </summary>
/// <param name="ExpiresAt">From then on any node may close the view. It stays in force until one does.</param>
internal sealed record View(Version Id, long ExpiresAt, KeyPrefix Prefix)
{
    /// <summary>The <see cref="Veto.DigestAsync">digest of the vetoes</see> from before it opened.</summary>
    public ulong Vetoes { get; init; }
}
