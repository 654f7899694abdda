using System.Text.Json;

namespace KvHttp.Batches;

/// <summary>What the single request would have answered.</summary>
/// <param name="Tag">Its <c>ETag</c>.</param>
/// <param name="Entry">What a read with the status 200 has found, or the sum of a transaction's add.</param>
internal readonly record struct BatchResult(
    Key Key, int Status, Version? Tag = null, Entry? Entry = null, ProblemDocument? Problem = null)
{
    private static readonly ProblemDocument NoMatch =
        Problems.ReadConditionFailed.WithDetail("the condition in ifMatch does not hold");

    public long? ExpiresAt { get; init; } = Entry?.ExpiresAt;

    /// <summary>The version that a write has stored, even if its client gets no tag.</summary>
    public Version? Stored { get; init; }

    /// <summary>A counter is sent like any value: as a JSON number, many parsers would round it above 2^53.</summary>
    private ReadOnlyMemory<byte>? Value { get; init; } = Entry?.Value;

    public static BatchResult Of(Key key, ProblemDocument problem) => new(key, problem.Status, Problem: problem);

    public static BatchResult Of(BatchOperation operation, ClientRequest request, ClientReply reply)
    {
        var key = request.Key;
        var status = StatusOf.Reply(request, reply);
        return reply switch
        {
            Found { Entry.Tag: var tag } when operation.IfMatch?.Holds(tag) == false =>
                Of(key, NoMatch) with { Tag = tag },
            Found { Entry.Tag: var tag } when operation.IfNoneMatch?.Holds(tag) == true => new(key, 304, tag),
            Found found => new(key, status, found.Entry.Tag, found.Entry),
            Written written when request is DeleteEntity { Condition: null } =>
                new(key, status) { Stored = written.Version },
            Written written =>
                new(key, status, written.Version) { ExpiresAt = written.ExpiresAt, Stored = written.Version },
            Added added => new(key, status, added.Tag)
            {
                ExpiresAt = added.ExpiresAt,
                Value = EntityReply.TextOf(added),
                Stored = added.Tag,
            },
            _ => Of(key, EntityReply.ProblemOf(request, reply)) with { Tag = (reply as ConditionFailed)?.Tag },
        };
    }

    /// <inheritdoc cref="ValueJson.Growth"/>
    public long Growth(ValueEncoding encoding) => ValueJson.Growth(Value.GetValueOrDefault().Span, encoding);

    /// <param name="index">The position of the operation; null if the result's own position tells it.</param>
    public void WriteTo(Utf8JsonWriter json, ValueEncoding encoding, int? index)
    {
        json.WriteStartObject();
        if (index is { } position)
            json.WriteNumber("index"u8, position);
        json.WriteString("key"u8, Key.Utf8.Span);
        json.WriteNumber("status"u8, Status);
        if (Tag is { } tag)
            json.WriteString("version"u8, tag.ToString());
        if (ExpiresAt is { } expiresAt)
            json.WriteNumber("expiresAt"u8, expiresAt);
        if (Value is { } value)
            ValueJson.Write(json, value.Span, encoding);
        if (Problem is not null)
        {
            json.WritePropertyName("problem"u8);
            json.WriteRawValue(Problem.Json.Span, skipInputValidation: true);
        }

        json.WriteEndObject();
    }
}
