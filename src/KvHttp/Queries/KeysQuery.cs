using KvMessages;

namespace KvHttp.Queries;

/// <summary>The parameters of <c>/v0/keys</c>, by the rules of <see cref="EntityQuery"/>.</summary>
internal struct KeysQuery(int maxLimit) : IQueryParameters
{
    private const int DefaultLimit = 100;

    private readonly HashSet<string> _given = [];
    private Key? _prefix;
    private Key? _after;
    private Key? _delimiter;
    private long _limit = Math.Min(DefaultLimit, maxLimit);
    private long _values;
    private long _sizes;
    private Version? _view;

    public readonly KeyPrefix Prefix => KeyPrefix.Of(_prefix);

    /// <summary>Null = the first page.</summary>
    public readonly Key? After => _after;

    public readonly long Limit => _limit;

    public readonly bool WantsValues => _values == 1;

    public readonly bool WantsSizes => _sizes == 1;

    public readonly Version? View => _view;

    /// <summary>Null without a delimiter.</summary>
    public readonly FolderRule? Folders => _delimiter is null ? null : new(_prefix?.Utf8.Length ?? 0, _delimiter);

    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(ReadOnlySpan<char> query, int maxLimit, out KeysQuery parsed)
    {
        parsed = new KeysQuery(maxLimit);
        if (QueryText.ReadAll(query, ref parsed) is { } error)
            return error;
        return parsed._view is not null && parsed._delimiter is not null
            ? new ParameterError("delimiter", "a listing through a view has no folders: omit delimiter")
            : null;
    }

    public ParameterError? Take(ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer) => name switch
    {
        "prefix" => Once("prefix") ?? (value.IsEmpty ? null : QueryText.ReadKey("prefix", value, buffer, out _prefix)),
        "after" => Once("after") ?? (value.IsEmpty ? null : QueryText.ReadKey("after", value, buffer, out _after)),
        "limit" => Once("limit") ?? QueryText.ReadNumber("limit", value, buffer, min: 1, maxLimit, out _limit),
        "values" => Once("values") ?? QueryText.ReadNumber("values", value, buffer, min: 0, max: 1, out _values),
        "sizes" => Once("sizes") ?? QueryText.ReadNumber("sizes", value, buffer, min: 0, max: 1, out _sizes),
        "delimiter" => Once("delimiter")
            ?? (value.IsEmpty ? null : QueryText.ReadKey("delimiter", value, buffer, out _delimiter)),
        "view" => Once("view") ?? QueryText.ReadView("view", value, buffer, out _view),
        _ => QueryText.ReadEscaped(name, value, buffer, ref this),
    };

    private readonly ParameterError? Once(string name) =>
        _given.Add(name) ? null : new ParameterError(name, $"{name} is given twice");
}
