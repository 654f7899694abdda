using KvMessages;

namespace KvHttp.Queries;

/// <summary>
/// The parameters of <c>DELETE /v0/keys</c>. Unlike other queries it ignores nothing: an unknown parameter may be meant
/// to spare keys, or be the rest of a prefix that was not escaped.
/// </summary>
internal struct DeletionQuery(int maxLimit) : IQueryParameters
{
    private const int DefaultLimit = 1000;

    private static readonly ParameterError NoPrefix =
        new("prefix", "prefix is missing or empty, which would delete every key: set it to the keys' beginning");

    private readonly HashSet<string> _given = [];
    private Key? _prefix;
    private Key? _after;
    private long _limit = Math.Min(DefaultLimit, maxLimit);

    /// <summary>Only after a success.</summary>
    public readonly Key Prefix => _prefix!;

    /// <summary>Null = the first page.</summary>
    public readonly Key? After => _after;

    public readonly long Limit => _limit;

    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(ReadOnlySpan<char> query, int maxLimit, out DeletionQuery parsed)
    {
        parsed = new DeletionQuery(maxLimit);
        if (QueryText.ReadAll(query, ref parsed) is { } error)
            return error;
        return parsed._prefix is null ? NoPrefix : query.EndsWith('&') ? Unknown("") : null;
    }

    public ParameterError? Take(ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer) => name switch
    {
        "prefix" => Once("prefix") ?? (value.IsEmpty ? null : QueryText.ReadKey("prefix", value, buffer, out _prefix)),
        "after" => Once("after") ?? (value.IsEmpty ? null : QueryText.ReadKey("after", value, buffer, out _after)),
        "limit" => Once("limit") ?? QueryText.ReadNumber("limit", value, buffer, min: 1, maxLimit, out _limit),
        _ => Unknown(name[..Math.Min(name.Length, QueryText.MaxWord)].ToString()),
    };

    private static ParameterError Unknown(string name) =>
        ParameterError.Unknown(name, "nothing was deleted", "prefix, after and limit");

    private readonly ParameterError? Once(string name) => _given.Add(name) ? null : ParameterError.Twice(name);
}
