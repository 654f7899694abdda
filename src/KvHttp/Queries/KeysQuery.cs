namespace KvHttp.Queries;

/// <summary>The parameters of <c>GET /v0/keys</c>.</summary>
internal sealed class KeysQuery(QueryReader query, int maxLimit)
{
    private const int DefaultLimit = 100;

    private readonly Key? _prefix = query.KeyOrEmpty("prefix");
    private readonly Key? _delimiter = query.KeyOrEmpty("delimiter");

    public KeyPrefix Prefix => KeyPrefix.Of(_prefix);

    /// <summary>Null = the first page.</summary>
    public Key? After { get; } = query.KeyOrEmpty("after");

    public long Limit { get; } = query.Number("limit", min: 1, maxLimit) ?? Math.Min(DefaultLimit, maxLimit);

    public bool WantsValues { get; } = query.Switch("values");

    public ValueEncoding Encoding { get; private set; }

    public IgnoredParameters? Ignored { get; private set; }

    public bool WantsSizes { get; } = query.Switch("sizes");

    public Version? View { get; } = query.View("view");

    public bool ImagesOnly { get; } = query.Switch("images");

    public bool WaitsForAll { get; } = query.Switch("waitForAll");

    /// <summary>Null without a delimiter.</summary>
    public FolderRule? Folders => _delimiter is null ? null : new(_prefix?.Utf8.Length ?? 0, _delimiter);

    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(ReadOnlySpan<char> text, int maxLimit, out KeysQuery parsed)
    {
        var reader = new QueryReader(text);
        parsed = new KeysQuery(reader, maxLimit);
        parsed.Encoding = EncodingParameter.Read(reader, parsed.WantsValues);
        parsed.Ignored = reader.Ignored();
        if (reader.Error is { } error)
            return error;
        if (parsed is { ImagesOnly: true, View: null })
            return new ParameterError("images", "only a view has images: send view too");
        return parsed.View is not null && parsed._delimiter is not null
            ? new ParameterError("delimiter", "a listing through a view has no folders: omit delimiter")
            : null;
    }
}
