using System.Text;
using KvMessages;

namespace KvHttp.Queries;

/// <summary>The parameters of <c>/v0/watch</c>, by the rules of <see cref="EntityQuery"/>.</summary>
internal struct WatchQuery : IQueryParameters
{
    private static readonly string[] OfPoll = ["id", "seen", "wait"];
    private static readonly string[] OfStream = ["prefix", "values", "resume"];

    private HashSet<string> _given;
    private Key? _key;
    private string? _seen;
    private string? _resume;
    private long _maxWait;
    private long _wait;
    private long _values;

    public readonly bool IsStream => _given.Contains("prefix");

    /// <summary>A long poll's key, or a stream's prefix; null for the empty prefix.</summary>
    public readonly Key? Key => _key;

    /// <summary>Decoded, but not checked.</summary>
    public readonly string? Seen => _seen;

    public readonly string? Resume => _resume;

    public readonly TimeSpan? Wait => _given.Contains("wait") ? TimeSpan.FromMilliseconds(_wait) : null;

    public readonly bool WantsValues => _values == 1;

    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(ReadOnlySpan<char> query, TimeSpan maxWait, out WatchQuery parsed)
    {
        parsed = new WatchQuery { _given = [], _maxWait = (long)maxWait.TotalMilliseconds, _values = 1 };
        if (QueryText.ReadAll(query, ref parsed) is { } error)
            return error;
        if (parsed is { IsStream: false, Key: null })
            return new ParameterError("id", "send id to watch one key, or prefix to watch many");
        var (chosen, others) = parsed.IsStream ? ("prefix", OfPoll) : ("id", OfStream);
        return Array.Find(others, parsed._given.Contains) is { } stray
            ? new ParameterError(stray, $"{stray} cannot be combined with {chosen}")
            : null;
    }

    public ParameterError? Take(ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer) => name switch
    {
        "id" => Once("id") ?? QueryText.ReadKey("id", value, buffer, out _key),
        "seen" => Once("seen") ?? ReadText("seen", value, out _seen),
        "wait" => Once("wait") ?? QueryText.ReadNumber("wait", value, buffer, min: 0, max: _maxWait, out _wait),
        "prefix" => Once("prefix") ?? (value.IsEmpty ? null : QueryText.ReadKey("prefix", value, buffer, out _key)),
        "values" => Once("values") ?? QueryText.ReadNumber("values", value, buffer, min: 0, max: 1, out _values),
        "resume" => Once("resume") ?? ReadText("resume", value, out _resume),
        _ => QueryText.ReadEscaped(name, value, buffer, ref this),
    };

    /// <summary>Has a buffer of its own: a large ring's token is longer than a key.</summary>
    private static ParameterError? ReadText(string name, ReadOnlySpan<char> value, out string? text)
    {
        var buffer = new byte[value.Length];
        var outcome = PercentDecoder.Decode(value, buffer, out var length);
        text = outcome == PercentDecoder.Outcome.Done ? Encoding.UTF8.GetString(buffer, 0, length) : null;
        return text is null ? ParameterError.Undecodable(name, outcome) : null;
    }

    private readonly ParameterError? Once(string name) =>
        _given.Add(name) ? null : new ParameterError(name, $"{name} is given twice");
}
