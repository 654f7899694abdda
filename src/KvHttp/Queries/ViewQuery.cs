using KvMessages;

namespace KvHttp.Queries;

/// <summary>The parameters of <c>/v0/view</c>, by the rules of <see cref="EntityQuery"/>.</summary>
/// <param name="maxTimeout">In milliseconds.</param>
internal struct ViewQuery(long maxTimeout) : IQueryParameters
{
    private readonly HashSet<string> _given = [];
    private Key? _prefix;
    private Version? _id;
    private long _timeout;

    public readonly KeyPrefix Prefix => KeyPrefix.Of(_prefix);

    /// <summary>Only after a success, if it was needed.</summary>
    public readonly Version Id => _id.GetValueOrDefault();

    /// <summary>Null = not given.</summary>
    public readonly TimeSpan? Timeout => _timeout == 0 ? null : TimeSpan.FromMilliseconds(_timeout);

    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(
        ReadOnlySpan<char> query, bool needsId, TimeSpan maxTimeout, out ViewQuery parsed)
    {
        parsed = new ViewQuery((long)maxTimeout.TotalMilliseconds);
        if (QueryText.ReadAll(query, ref parsed) is { } error)
            return error;
        return (needsId, parsed._id) switch
        {
            (true, null) => new ParameterError("id", "id is missing: set it to the view"),
            (false, not null) => new ParameterError("id", "a POST opens a new view: omit id, or renew with a PUT"),
            _ => null,
        };
    }

    public ParameterError? Take(ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer) => name switch
    {
        "prefix" => Once("prefix") ?? (value.IsEmpty ? null : QueryText.ReadKey("prefix", value, buffer, out _prefix)),
        "id" => Once("id") ?? QueryText.ReadView("id", value, buffer, out _id),
        "timeout" => Once("timeout")
            ?? QueryText.ReadNumber("timeout", value, buffer, min: 1, maxTimeout, out _timeout),
        _ => QueryText.ReadEscaped(name, value, buffer, ref this),
    };

    private readonly ParameterError? Once(string name) => _given.Add(name) ? null : ParameterError.Twice(name);
}
