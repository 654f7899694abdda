namespace KvHttp.Queries;

/// <summary>The parameters of <c>/v0/batch</c> and <c>/v0/transaction</c>.</summary>
internal struct BatchQuery : IQueryParameters
{
    private EntityQuery _common;
    private ValueEncoding? _encoding;

    /// <summary>The parameters that a single request takes too.</summary>
    public readonly EntityQuery Common => _common;

    public readonly ValueEncoding Encoding => _encoding ?? ValueEncoding.Base64;

    public readonly IgnoredParameters? Ignored => _common.IgnoredBeyond(EntityParameters.OfBatch);

    public ParameterError? Take(ReadOnlySpan<char> name, ReadOnlySpan<char> value, Span<byte> buffer)
    {
        if (name is not EncodingParameter.Name || EncodingParameter.Parse(value) is not { } encoding)
            return _common.Take(name, value, buffer);
        if (_encoding is not null)
            return ParameterError.Twice(EncodingParameter.Name);
        _encoding = encoding;
        return null;
    }
}
