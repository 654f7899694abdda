namespace KvHttp.Queries;

/// <summary>The parameters of <c>/v0/view</c>.</summary>
internal sealed class ViewQuery(QueryReader query, TimeSpan maxTimeout)
{
    private readonly Version? _id = query.View("id");

    public KeyPrefix Prefix { get; } = KeyPrefix.Of(query.KeyOrEmpty("prefix"));

    /// <summary>Whether the view is for a <see cref="ViewPurpose.Save"/>.</summary>
    public bool IsBackup { get; } = query.Switch("backup");

    /// <summary>Only after a success, if it was needed.</summary>
    public Version Id => _id.GetValueOrDefault();

    /// <summary>Null = not given.</summary>
    public TimeSpan? Timeout { get; } = query.Milliseconds("timeout", min: 1, maxTimeout);

    public IgnoredParameters? Ignored { get; private set; }

    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(
        ReadOnlySpan<char> text, bool needsId, TimeSpan maxTimeout, out ViewQuery parsed)
    {
        var reader = new QueryReader(text);
        parsed = new ViewQuery(reader, maxTimeout);
        reader.Ignore(needsId ? "prefix" : "id");
        if (needsId)
            reader.Ignore("backup");
        parsed.Ignored = reader.Ignored();
        return reader.Error ?? (needsId, parsed._id) switch
        {
            (true, null) => new ParameterError("id", "id is missing: set it to the view"),
            (false, not null) => new ParameterError("id", "a POST opens a new view: omit id, or renew with a PUT"),
            _ => null,
        };
    }
}
