using System.Buffers;

namespace Akka.Kv.Client.Batches;

/// <summary>The body of <c>POST /v0/batch</c> and <c>/v0/transaction</c>, and their answers.</summary>
internal static class BatchFormat
{
    /// <summary>The least that a <see cref="Utf8JsonWriter"/> asks for.</summary>
    private const int MinBuffer = 256;

    /// <summary>An upper bound of an operation's JSON. A character of the key may be escaped as six.</summary>
    public static long SizeOf(KvOperation operation) =>
        (operation.IsBoundedIncrement ? 192 : 128) + (6L * operation.Key.Length)
        + ((operation.Value.Length + 2L) / 3 * 4);

    public static ReadOnlyMemory<byte> Write(IReadOnlyList<KvOperation> operations)
    {
        var buffer = new ArrayBufferWriter<byte>((int)Math.Clamp(operations.Sum(SizeOf), MinBuffer, Array.MaxLength));
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            json.WriteStartArray("operations");
            foreach (var operation in operations)
                Write(json, operation);
            json.WriteEndArray();
            json.WriteEndObject();
        }

        return buffer.WrittenMemory;
    }

    /// <returns>For each operation, its result or its failure.</returns>
    public static Attempt<KvResult?>[] Read(Answer answer, List<KvOperation> operations) =>
    [
        .. ResultsIn(answer, operations.Count)
            .Zip(operations, (result, operation) => Read(answer.Node, operation, result)),
    ];

    /// <param name="count">The number of operations.</param>
    public static WireResult[] ResultsIn(Answer answer, int count)
    {
        var results = JsonSerializer.Deserialize(answer.Body, Wire.Default.WireResults)?.Results;
        return results?.Length == count
            ? results
            : throw new InvalidDataException($"{count} operations have {results?.Length ?? 0} results");
    }

    private static void Write(Utf8JsonWriter json, KvOperation operation)
    {
        json.WriteStartObject();
        json.WriteString("op", operation.Kind switch
        {
            OperationKind.Get => "get",
            OperationKind.Put => "put",
            OperationKind.Increment or OperationKind.BoundedIncrement => "add",
            OperationKind.Expire => "expire",
            OperationKind.Check => "check",
            _ => "delete",
        });
        json.WriteString("key", operation.Key);
        if (operation.Kind == OperationKind.Put)
            json.WriteBase64String("value", operation.Value.Span);
        if (operation.Adds)
            json.WriteNumber("by", operation.By);
        if (operation.Min is { } min)
            json.WriteNumber("min", min);
        if (operation.Max is { } max)
            json.WriteNumber("max", max);
        if (operation.Ttl is { } ttl)
            json.WriteString("ttl", Expiry.WithUnit(ttl));
        if (operation.Condition?.ExpectedValue is { } expected)
            json.WriteBase64String("ifValue", expected);
        else if (operation.Condition is { } condition)
            json.WriteString(condition.NeedsValue ? "ifMatch" : "ifNoneMatch", condition.Expected?.ToString() ?? "*");
        json.WriteEndObject();
    }

    private static Attempt<KvResult?> Read(Node node, KvOperation operation, WireResult result)
    {
        KvVersion? version = result.Version is null ? null : Wire.VersionOf(result.Version);
        return result.Status switch
        {
            200 when operation.Adds => Done(KvOutcome.Succeeded, counter: Wire.CounterOf(result.Value)),
            200 when operation.IsCheck => Done(KvOutcome.Succeeded),
            200 => Done(KvOutcome.Succeeded,
                new WireEntry(result.Key, result.Version, result.Value, result.ExpiresAt).ToEntry()),
            201 or 202 or 204 => Done(KvOutcome.Succeeded),
            404 => Done(KvOutcome.NotFound),
            409 when result.Problem?.Name == Bounds.Refusal =>
                Done(KvOutcome.ConditionFailed, counter: Wire.FoundCounterOf(result.Problem)),
            412 => Done(KvOutcome.ConditionFailed),
            _ => new(null, Failure.OfAnswer(node, (HttpStatusCode)result.Status, result.Problem)),
        };

        Attempt<KvResult?> Done(KvOutcome outcome, KvEntry? entry = null, long? counter = null) =>
            new(new(result.Key, outcome) { Version = version, Entry = entry, Counter = counter }, null);
    }
}
