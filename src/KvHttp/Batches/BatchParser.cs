using System.Text;
using System.Text.Json;

namespace KvHttp.Batches;

/// <summary>
/// Parses one batch token by token, and stops at the first fault. A deserializer would build a million operations
/// before they could be counted, and word its errors in terms of .NET types.
/// </summary>
/// <param name="common">The quorum and timeout of all operations.</param>
internal class BatchParser(HttpSettings settings, EntityCheck check, EntityOptions common)
{
    private const string Root = "operations";

    private readonly List<BatchOperation> _operations = [];
    private readonly Dictionary<Key, int> _indexes = [];
    private readonly List<string> _seen = [];

    // Where the reader is, for the problem document.
    private int? _index;
    private string? _member;

    /// <summary>The first Base64 that is probably plain text, as a strict request's refusal.</summary>
    public ProblemDocument? DoubtfulValue { get; private set; }

    /// <summary>Likewise the first <c>ttl</c> that is a bare number other than 0.</summary>
    public ProblemDocument? BareTtl { get; private set; }

    protected virtual bool MayBeEmpty => true;

    protected virtual string WhyKeysDiffer => "operations run in no fixed order";

    /// <returns>Null, or why the batch is refused.</returns>
    public ProblemDocument? Parse(byte[] body, Encoding charset, out IReadOnlyList<BatchOperation> operations)
    {
        operations = [];
        try
        {
            var json = new Utf8JsonReader(JsonBody.ToUtf8(body, charset));
            ReadBatch(ref json);
            operations = _operations;
            return null;
        }
        catch (BatchException fault)
        {
            return Locate(fault.Problem ?? Malformed(fault.Message), fault.Member ?? _member);
        }
        catch (JsonException error)
        {
            var detail = body.Length == 0
                ? "the body is empty"
                : $"invalid or incomplete JSON at line {error.LineNumber + 1}, byte {error.BytePositionInLine + 1}";
            return Locate(Malformed(detail), _member);
        }
        catch (DecoderFallbackException error)
        {
            return Malformed($"the body does not match its charset near byte {error.Index + 1}: send UTF-8");
        }
    }

    protected virtual ProblemDocument Malformed(string detail) => Problems.BadBatch(detail);

    /// <returns>Null if another operation may follow this many.</returns>
    protected virtual ProblemDocument? WhyFull(int count) => count == settings.Batch.MaxOperations
        ? Problems.BatchTooLarge($"there are more than {count} (kv.batch.max-operations): split the batch")
        : null;

    /// <summary>Reads an operation up to the end of its object.</summary>
    protected virtual BatchOperation ReadMembers(ref Utf8JsonReader json, EntityOptions options, EntityCheck check)
    {
        var draft = default(OperationDraft);
        while (NextMember(ref json) is { } member)
            draft.Take(member, ref json, settings.MaxValueSize);
        return draft.Complete(options, check);
    }

    /// <returns>The name of the operation's next field, whose value the reader is at; null at its end.</returns>
    protected string? NextMember(ref Utf8JsonReader json)
    {
        var member = NextMember(ref json, _seen);
        if (member is "ttl" && json.TokenType == JsonTokenType.Number)
        {
            if (json.TryGetDouble(out var ttl) && ttl > 0)
                BareTtl ??= Locate(Malformed(DurationText.UnitWarning), member);
        }
        else if (member is not null && DoubtfulValue is null && ValueMember.WarningOf(member, ref json) is { } warning)
        {
            DoubtfulValue = Locate(Malformed(warning), member);
        }

        return member;
    }

    /// <summary>The reader has the whole body, so it throws if that ends early.</summary>
    private static JsonTokenType Next(ref Utf8JsonReader json) => json.Read() ? json.TokenType : JsonTokenType.None;

    private void ReadBatch(ref Utf8JsonReader json)
    {
        if (Next(ref json) != JsonTokenType.StartObject)
            throw new BatchException($"expected an object with the field {Root}");
        List<string> seen = [];
        while (NextMember(ref json, seen) is { } member)
        {
            if (member != Root)
                throw new BatchException($"unknown field; expected only {Root}");
            ReadOperations(ref json);
        }

        if (seen.Count == 0)
            throw new BatchException("the field is missing") { Member = Root };
        // Throws if anything but white space follows.
        json.Read();
    }

    private void ReadOperations(ref Utf8JsonReader json)
    {
        if (json.TokenType != JsonTokenType.StartArray)
            throw new BatchException("expected an array");
        while (Next(ref json) != JsonTokenType.EndArray)
        {
            if (WhyFull(_operations.Count) is { } full)
                throw new BatchException(full);
            _index = _operations.Count;
            _member = null;
            _operations.Add(ReadOperation(ref json));
            _index = null;
            _member = Root;
        }

        if (_operations.Count == 0 && !MayBeEmpty)
            throw new BatchException("expected at least one operation");
    }

    private BatchOperation ReadOperation(ref Utf8JsonReader json)
    {
        if (json.TokenType != JsonTokenType.StartObject)
            throw new BatchException("expected an object");
        _seen.Clear();
        var operation = ReadMembers(ref json, common, check);
        var key = operation.Options.Key;
        if (_indexes.TryAdd(key, _operations.Count))
            return operation;
        _member = "key";
        throw new BatchException($"operation {_indexes[key]} has the same key, and {WhyKeysDiffer}");
    }

    /// <summary>Moves to the value of the object's next field.</summary>
    /// <returns>Its name; null at the object's end.</returns>
    private string? NextMember(ref Utf8JsonReader json, List<string> seen)
    {
        _member = null;
        if (Next(ref json) == JsonTokenType.EndObject)
            return null;
        _member = MemberValues.Text(ref json);
        if (seen.Contains(_member))
            throw new BatchException("the field is given twice");
        seen.Add(_member);
        json.Read();
        return _member;
    }

    private ProblemDocument Locate(ProblemDocument problem, string? member)
    {
        var path = _index is null ? member : member is null ? $"{Root}[{_index}]" : $"{Root}[{_index}].{member}";
        return path is null
            ? problem
            : problem.WithDetail($"{path}: {problem.Detail}") with { Operation = _index, Member = member };
    }
}
