namespace KvHttp.Queries;

/// <summary>
/// The parameters of <c>DELETE /v0/keys</c>. Unlike other queries it ignores nothing: an unknown parameter may be meant
/// to spare keys, or be the rest of a prefix that was not escaped.
/// </summary>
internal sealed class DeletionQuery(QueryReader query, int maxLimit)
{
    private const int DefaultLimit = 1000;

    private static readonly ParameterError NoPrefix =
        new("prefix", "prefix is missing or empty, which would delete every key: set it to the keys' beginning");

    private readonly Key? _prefix = query.KeyOrEmpty("prefix");

    /// <summary>Only after a success.</summary>
    public Key Prefix => _prefix!;

    /// <summary>Null = the first page.</summary>
    public Key? After { get; } = query.KeyOrEmpty("after");

    public long Limit { get; } = query.Number("limit", min: 1, maxLimit) ?? Math.Min(DefaultLimit, maxLimit);

    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(ReadOnlySpan<char> text, int maxLimit, out DeletionQuery parsed)
    {
        var reader = new QueryReader(text, decodesNames: false);
        parsed = new DeletionQuery(reader, maxLimit);
        reader.RefuseUnread(Unknown);
        if (reader.Error is { } error)
            return error;
        return parsed._prefix is null ? NoPrefix : text.EndsWith('&') ? Unknown("") : null;
    }

    private static ParameterError Unknown(string name) =>
        ParameterError.Unknown(name, "nothing was deleted", "prefix, after and limit");
}
