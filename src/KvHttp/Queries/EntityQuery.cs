using System.Text.Json;
using Given = KvHttp.Queries.EntityParameters;

namespace KvHttp.Queries;

/// <summary>
/// The parameters of <c>/v0/entity</c>, each validated on its own. They may come in any order, and unknown names are
/// only noted. A repeated parameter is ambiguous and therefore an error; so is <c>replicas</c> together with <c>ack</c>
/// or <c>from</c>.
/// </summary>
internal struct EntityQuery : IQueryParameters
{
    private Given _given;
    private long _ack;
    private long _from;
    private long _ttl;
    private long _timeout;
    private bool _keepExpiry;
    private long _add;
    private long _by;
    private long _min;
    private long _max;
    private List<string>? _unknown;

    /// <summary>The entity's key; never null after a success.</summary>
    public Key Key { get; private set; }

    /// <summary>0 = not given.</summary>
    public readonly int Ack => (int)_ack;

    /// <summary>0 = not given.</summary>
    public readonly int From => (int)_from;

    /// <summary>Milliseconds to live; 0 = for ever.</summary>
    public readonly long Ttl => _ttl;

    public readonly bool HasTtl => (_given & Given.Ttl) != 0;

    /// <summary>Whether <c>ttl</c> is a bare number other than 0.</summary>
    public bool TtlLacksUnit { get; private set; }

    public readonly bool KeepsExpiry => _keepExpiry;

    /// <summary>An increment's amount; null = not given.</summary>
    public readonly long? Add => (_given & Given.Add) == 0 ? null : _add;

    /// <summary>The amount of an increment with bounds; null = not given.</summary>
    public readonly long? By => (_given & Given.By) == 0 ? null : _by;

    public readonly long? Min => (_given & Given.Min) == 0 ? null : _min;

    public readonly long? Max => (_given & Given.Max) == 0 ? null : _max;

    public readonly bool HasBounds => (_given & (Given.Min | Given.Max)) != 0;

    /// <summary>Whether it has any parameter that only an increment takes.</summary>
    public readonly bool IsIncrement => (_given & (Given.Add | Given.By | Given.Min | Given.Max)) != 0;

    /// <summary>The first of those, if <see cref="IsIncrement"/>.</summary>
    public readonly string IncrementParameter =>
        Add is not null ? "add" : By is not null ? "by" : Min is not null ? "min" : "max";

    /// <summary>Milliseconds; 0 = not given.</summary>
    public readonly long Timeout => _timeout;

    /// <summary>The first name that is not known; null = none.</summary>
    public readonly string? UnknownName => _unknown?[0];

    /// <param name="query">With or without the question mark.</param>
    /// <returns>Null, or what is wrong.</returns>
    public static ParameterError? Parse(ReadOnlySpan<char> query, out EntityQuery parsed)
    {
        parsed = default;
        if (QueryText.ReadAll(query, ref parsed) is { } error)
            return error;
        return parsed.Key is null ? new ParameterError("id", "id is missing: set it to the key") : null;
    }

    /// <summary>What a request ignores if it takes only these parameters; null = nothing.</summary>
    public readonly IgnoredParameters? IgnoredBeyond(Given taken)
    {
        var unused = _given & ~taken;
        if (unused == 0 && _unknown is null)
            return null;
        if (unused.HasFlag(Given.Replicas))
            unused &= ~(Given.Ack | Given.From);
        return new IgnoredParameters([.. NamesOf(unused), .. _unknown ?? []], [.. NamesOf(taken)]);
    }

    public ParameterError? Take(ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer) => name switch
    {
        "id" => Once(Given.Id, "id") ?? TakeKey(value, buffer),
        "ack" => Once(Given.Ack, "ack")
            ?? QueryText.ReadNumber("ack", value, buffer, min: 1, max: int.MaxValue, out _ack),
        "from" => Once(Given.From, "from")
            ?? QueryText.ReadNumber("from", value, buffer, min: 1, max: int.MaxValue, out _from),
        "replicas" => Once(Given.Ack | Given.From | Given.Replicas, "replicas") ?? TakeReplicas(value, buffer),
        "ttl" => Once(Given.Ttl, "ttl") ?? TakeTtl(value, buffer),
        "keepExpiry" => Once(Given.KeepExpiry, "keepExpiry")
            ?? QueryText.ReadSwitch("keepExpiry", value, buffer, out _keepExpiry),
        "timeout" => Once(Given.Timeout, "timeout")
            ?? QueryText.ReadDuration("timeout", value, buffer, min: 1, max: long.MaxValue, out _timeout),
        "add" => Once(Given.Add, "add") ?? ReadSigned("add", value, buffer, out _add),
        "by" => Once(Given.By, "by") ?? ReadSigned("by", value, buffer, out _by),
        "min" => Once(Given.Min, "min") ?? ReadSigned("min", value, buffer, out _min),
        "max" => Once(Given.Max, "max") ?? ReadSigned("max", value, buffer, out _max),
        _ => TakeOther(name, value, buffer),
    };

    private ParameterError? TakeOther(ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer)
    {
        Span<char> plain = stackalloc char[QueryText.MaxWord];
        if (QueryText.Unescape(name, plain, out var length))
            return Take(plain[..length], value, buffer);
        (_unknown ??= []).Add(name[..Math.Min(name.Length, QueryText.MaxWord)].ToString());
        return null;
    }

    private static IEnumerable<string> NamesOf(Given parameters) => Enum.GetValues<Given>()
        .Where(one => int.IsPow2((int)one) && parameters.HasFlag(one))
        .Select(one => JsonNamingPolicy.CamelCase.ConvertName(one.ToString()));

    private ParameterError? Once(Given parameter, string name)
    {
        var before = _given;
        _given |= parameter;
        return (before & parameter) == 0 ? null : ParameterError.Twice(name);
    }

    private ParameterError? TakeKey(ReadOnlySpan<char> value, Span<byte> buffer)
    {
        var error = QueryText.ReadKey("id", value, buffer, out var key);
        Key = key!;
        return error;
    }

    private ParameterError? TakeTtl(ReadOnlySpan<char> value, Span<byte> buffer)
    {
        if (QueryText.ReadDuration("ttl", value, buffer, min: 0, max: long.MaxValue, out _ttl) is { } malformed)
            return malformed;
        var error = QueryText.ReadWord("ttl", value, buffer, out var word);
        TtlLacksUnit = _ttl != 0 && Digits.TryParse(word, out _);
        return error;
    }

    private static ParameterError? ReadSigned(string name, ReadOnlySpan<char> value, Span<byte> buffer, out long number)
    {
        number = 0;
        if (value.StartsWith('+'))
            return new ParameterError(name, $"{name} begins with +, which means a space in a query: omit it");
        return PercentDecoder.Decode(value, buffer[..QueryText.MaxWord], out var length) == PercentDecoder.Outcome.Done
            && Digits.TryParseSigned(buffer[..length], out number)
                ? null
                : new ParameterError(name, $"{name} must be a whole number from {long.MinValue} to {long.MaxValue}");
    }

    private ParameterError? TakeReplicas(ReadOnlySpan<char> value, Span<byte> buffer)
    {
        if (QueryText.ReadWord("replicas", value, buffer, out var text) is { } error)
            return error;
        var slash = text.IndexOf((byte)'/');
        return slash >= 0 && TryParseCount(text[..slash], out _ack) && TryParseCount(text[(slash + 1)..], out _from)
            ? null
            : new ParameterError("replicas", "replicas must be two positive numbers, as in 2/3");
    }

    private static bool TryParseCount(ReadOnlySpan<byte> text, out long count) =>
        Digits.TryParse(text, out count) && count is > 0 and <= int.MaxValue;
}
