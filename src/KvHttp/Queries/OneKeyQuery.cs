namespace KvHttp.Queries;

/// <summary>One parameter that holds a key or a prefix, whatever is wrong with the others.</summary>
internal struct OneKeyQuery(string wanted) : IQueryParameters
{
    private string? _text;

    /// <returns>Null if the parameter is missing or invalid; it may be empty.</returns>
    public static string? Find(ReadOnlySpan<char> query, string name)
    {
        var parsed = new OneKeyQuery(name);
        return QueryText.ReadAll(query, ref parsed) is null ? parsed._text : null;
    }

    public ParameterError? Take(ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer)
    {
        if (!name.Equals(wanted, StringComparison.Ordinal))
            return QueryText.ReadEscaped(name, value, buffer, ref this);
        var error = QueryText.ReadKey(wanted, value, buffer, out var key);
        _text = key?.ToString() ?? "";
        return value.IsEmpty ? null : error;
    }
}
