using System.Text;
using System.Text.Json;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Store;
using KvMessages;

namespace KvHttp.Batches;

/// <summary>
/// Parses one batch token by token, and stops at the first fault. A deserializer would build a million operations
/// before they could be counted, and word its errors in terms of .NET types.
/// </summary>
/// <param name="common">The quorum and timeout of all operations.</param>
internal sealed class BatchParser(HttpSettings settings, EntityOptions common)
{
    private const string Root = "operations";

    private readonly EntityCheck _check = new(settings);
    private readonly List<BatchOperation> _operations = [];
    private readonly Dictionary<Key, int> _indexes = [];
    private readonly List<string> _seen = [];

    // Where the reader is, for the problem document.
    private int? _index;
    private string? _member;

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
            return Locate(fault.Problem, fault.Member ?? _member);
        }
        catch (JsonException error)
        {
            var detail = body.Length == 0
                ? "the body is empty"
                : $"invalid or incomplete JSON at line {error.LineNumber + 1}, byte {error.BytePositionInLine + 1}";
            return Locate(Problems.BadBatch(detail), _member);
        }
        catch (DecoderFallbackException error)
        {
            return Problems.BadBatch($"the body does not match its charset near byte {error.Index + 1}: send UTF-8");
        }
    }

    /// <summary>The reader has the whole body, so it throws if that ends early.</summary>
    private static JsonTokenType Next(ref Utf8JsonReader json) => json.Read() ? json.TokenType : JsonTokenType.None;

    private void ReadBatch(ref Utf8JsonReader json)
    {
        if (Next(ref json) != JsonTokenType.StartObject)
            throw new BatchException($"expected an object with the member {Root}");
        List<string> seen = [];
        while (NextMember(ref json, seen) is { } member)
        {
            if (member != Root)
                throw new BatchException($"unknown member; expected only {Root}");
            ReadOperations(ref json);
        }

        if (seen.Count == 0)
            throw new BatchException("the member is missing") { Member = Root };
        // Throws if anything but white space follows.
        json.Read();
    }

    private void ReadOperations(ref Utf8JsonReader json)
    {
        if (json.TokenType != JsonTokenType.StartArray)
            throw new BatchException("expected an array");
        while (Next(ref json) != JsonTokenType.EndArray)
        {
            if (_operations.Count == settings.Batch.MaxOperations)
            {
                throw new BatchException(Problems.BatchTooLarge(
                    $"there are more than {_operations.Count} (kv.batch.max-operations): split the batch"));
            }

            (_index, _member) = (_operations.Count, null);
            _operations.Add(ReadOperation(ref json));
            (_index, _member) = (null, Root);
        }
    }

    private BatchOperation ReadOperation(ref Utf8JsonReader json)
    {
        if (json.TokenType != JsonTokenType.StartObject)
            throw new BatchException("expected an object");
        var draft = default(OperationDraft);
        _seen.Clear();
        while (NextMember(ref json, _seen) is { } member)
            draft.Take(member, ref json, settings.MaxValueSize);

        var operation = draft.Complete(common, _check);
        var key = operation.Options.Key;
        if (_indexes.TryAdd(key, _operations.Count))
            return operation;
        _member = "key";
        throw new BatchException($"operation {_indexes[key]} has the same key, and operations run in no fixed order");
    }

    /// <summary>Moves to the value of the object's next member.</summary>
    /// <returns>Its name; null at the object's end.</returns>
    private string? NextMember(ref Utf8JsonReader json, List<string> seen)
    {
        _member = null;
        if (Next(ref json) == JsonTokenType.EndObject)
            return null;
        _member = MemberValues.Text(ref json);
        if (seen.Contains(_member))
            throw new BatchException("the member is given twice");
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
