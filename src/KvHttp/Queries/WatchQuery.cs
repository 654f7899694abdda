namespace KvHttp.Queries;

/// <summary>The parameters of <c>/v0/watch</c>.</summary>
internal sealed class WatchQuery(QueryReader query, TimeSpan maxWait)
{
    private static readonly string[] OfPoll = ["id", "seen", "wait"];
    private static readonly string[] OfStream = ["prefix", "values", "resume", "backup"];

    private readonly Key? _id = query.Key("id");
    private readonly Key? _prefix = query.KeyOrEmpty("prefix");

    public bool IsStream { get; } = query.Has("prefix");

    /// <summary>A long poll's key, or a stream's prefix; null for the empty prefix.</summary>
    public Key? Key => IsStream ? _prefix : _id;

    /// <summary>Decoded, but not checked.</summary>
    public string? Seen { get; } = query.Text("seen");

    public string? Resume { get; } = query.Text("resume");

    public TimeSpan? Wait { get; } = query.Milliseconds("wait", min: 0, maxWait);

    public bool WantsValues { get; } = query.Switch("values", byDefault: true);

    public bool IsBackup { get; } = query.Switch("backup");

    public ValueEncoding Encoding { get; private set; }

    public IgnoredParameters? Ignored { get; private set; }

    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(ReadOnlySpan<char> text, TimeSpan maxWait, out WatchQuery parsed)
    {
        var reader = new QueryReader(text);
        parsed = new WatchQuery(reader, maxWait);
        parsed.Encoding = EncodingParameter.Read(reader, hasValues: parsed is { IsStream: true, WantsValues: true });
        parsed.Ignored = reader.Ignored();
        if (reader.Error is { } error)
            return error;
        if (parsed is { IsStream: false, Key: null })
            return new ParameterError("id", "send id to watch one key, or prefix to watch many");
        var (chosen, others) = parsed.IsStream ? ("prefix", OfPoll) : ("id", OfStream);
        return Array.Find(others, reader.Has) is { } stray
            ? new ParameterError(stray, $"{stray} cannot be combined with {chosen}")
            : null;
    }
}
