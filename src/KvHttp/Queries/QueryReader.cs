using System.Text;

namespace KvHttp.Queries;

/// <summary>
/// Reads a query's parameters by name, in any order. A parameter that is missing or wrong reads as null, and one that
/// is given twice is wrong. Read all of them, then look at <see cref="Error"/>. Each read is one pass over the names.
/// </summary>
internal sealed class QueryReader
{
    private readonly List<string> _names = [];
    private readonly List<string> _values = [];
    private readonly List<string> _namesRead = [];
    private readonly byte[] _buffer = new byte[KvMessages.Key.MaxBytes];
    private int _errorPosition = int.MaxValue;

    /// <param name="query">With or without the question mark.</param>
    /// <param name="decodesNames">False = a name with escapes matches nothing.</param>
    public QueryReader(ReadOnlySpan<char> query, bool decodesNames = true)
    {
        if (query.StartsWith('?'))
            query = query[1..];
        Span<char> plain = stackalloc char[QueryText.MaxWord];
        while (!query.IsEmpty)
        {
            var pair = QueryText.CutAt('&', ref query);
            var name = QueryText.CutAt('=', ref pair);
            _names.Add(decodesNames && QueryText.Unescape(name, plain, out var length)
                ? plain[..length].ToString()
                : name.ToString());
            _values.Add(pair.ToString());
        }
    }

    /// <summary>Of the errors found so far, the leftmost in the query; null = none.</summary>
    public ParameterError? Error { get; private set; }

    public bool Has(string name) => _names.Contains(name);

    /// <summary>An empty value is an error.</summary>
    public Key? Key(string name) => Find(name, out var at) ? KeyAt(at) : null;

    /// <summary>An empty value reads as null.</summary>
    public Key? KeyOrEmpty(string name) => Find(name, out var at) && _values[at].Length > 0 ? KeyAt(at) : null;

    public long? Number(string name, long min, long max) =>
        Find(name, out var at) && Check(at, QueryText.ReadNumber(name, _values[at], _buffer, min, max, out var number))
            ? number
            : null;

    public bool Switch(string name, bool byDefault = false) =>
        Find(name, out var at) && Check(at, QueryText.ReadSwitch(name, _values[at], _buffer, out var isOn))
            ? isOn
            : byDefault;

    /// <summary>A <see cref="DurationText"/>.</summary>
    public TimeSpan? Milliseconds(string name, long min, TimeSpan max) =>
        Find(name, out var at)
        && Check(at, QueryText.ReadDuration(name, _values[at], _buffer, min, (long)max.TotalMilliseconds, out var read))
            ? TimeSpan.FromMilliseconds(read)
            : null;

    public Version? View(string name) =>
        Find(name, out var at) && Check(at, QueryText.ReadView(name, _values[at], _buffer, out var view)) ? view : null;

    /// <summary>Decoded, but not checked.</summary>
    public string? Text(string name)
    {
        if (!Find(name, out var at))
            return null;
        // A large ring's resume token is longer than a key, so it does not fit the shared buffer.
        var buffer = new byte[_values[at].Length];
        var outcome = PercentDecoder.Decode(_values[at], buffer, out var length);
        return Check(at, outcome == PercentDecoder.Outcome.Done ? null : ParameterError.Undecodable(name, outcome))
            ? Encoding.UTF8.GetString(buffer, 0, length)
            : null;
    }

    /// <summary>The parameters that have not been read so far; null = none.</summary>
    public IgnoredParameters? Ignored()
    {
        foreach (var name in _names)
        {
            if (!_namesRead.Contains(name))
                return new IgnoredParameters([.. _names.Except(_namesRead)], _namesRead);
        }

        return null;
    }

    /// <summary>Counts a parameter as unread: it has been checked, but this request has no use for it.</summary>
    public void Ignore(string name) => _namesRead.Remove(name);

    /// <summary>Makes an error of the first parameter that has not been read.</summary>
    /// <param name="refusal">Gets the name, cut to <see cref="QueryText.MaxWord"/> characters.</param>
    public void RefuseUnread(Func<string, ParameterError> refusal)
    {
        var at = _names.FindIndex(name => !_namesRead.Contains(name));
        if (at >= 0)
            Check(at, refusal(_names[at][..Math.Min(_names[at].Length, QueryText.MaxWord)]));
    }

    private Key? KeyAt(int at) =>
        Check(at, QueryText.ReadKey(_names[at], _values[at], _buffer, out var key)) ? key : null;

    /// <param name="at">The position of the first parameter with this name.</param>
    private bool Find(string name, out int at)
    {
        _namesRead.Add(name);
        at = _names.IndexOf(name);
        if (at >= 0 && _names.IndexOf(name, at + 1) is var again and >= 0)
            Check(again, ParameterError.Twice(name));
        return at >= 0;
    }

    /// <summary>Notes the error of the parameter at this position. True if it has none.</summary>
    private bool Check(int at, ParameterError? error)
    {
        if (error is not null && at < _errorPosition)
        {
            Error = error;
            _errorPosition = at;
        }

        return error is null;
    }
}
