using System.Buffers;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using KvTesting.Secure;

namespace KvBench.Clients;

/// <summary>Asks one of our nodes over HTTP/1.1, for much less CPU time than HttpClient takes.</summary>
/// <param name="query">Appended to the query string of each request for one key.</param>
/// <param name="apiKey">For a secured node; null = the admin's.</param>
internal sealed partial class NodeClient(Uri node, TestSecureFolder? secure, string query = "", string? apiKey = null)
    : IStoreClient
{
    /// <summary>A connection that was unused for longer is replaced, since the node may have closed it.</summary>
    private const int IdleMilliseconds = 20_000;

    /// <summary>An overloaded node repeats it thousands of times a second, which must not be costly to read.</summary>
    private static Refusal? _lastRefusal;

    private readonly ArrayBufferWriter<byte> _output = new();
    private readonly ArrayBufferWriter<byte> _body = new();

    private readonly string _head =
        " HTTP/1.1\r\nHost: kv\r\n" + (secure is null ? "" : $"Authorization: Bearer {apiKey ?? secure.AdminKey}\r\n");

    private Wire? _wire;
    private long _usableUntil;

    /// <summary>The <c>ETag</c> of this client's last write.</summary>
    private string _tag = "";

    /// <summary>The address to connect from; null = the usual one.</summary>
    public IPAddress? Source { get; init; }

    public async ValueTask<Answer> Ask(Request request)
    {
        try
        {
            if (_wire is null || Environment.TickCount64 > _usableUntil)
            {
                _wire?.Dispose();
                _wire = new Wire();
                if (Source is not null)
                    _wire.Bind(Source);
                await _wire.Connect(node, secure?.CaFile);
            }

            await _wire.Write(Encode(request));
            while (true)
            {
                await _wire.Read();
                if (TakeAnswer(_wire, request) is { } answer)
                    return answer;
            }
        }
        catch (Exception error) when (Wire.IsBreak(error))
        {
            _usableUntil = 0;
            return new Answer(error.Message);
        }
    }

    public void Dispose() => _wire?.Dispose();

    private Answer? TakeAnswer(Wire wire, Request request)
    {
        var response = HttpResponse.Read(wire.Unread, _body);
        (request as SharedBatch)?.TakeLines(response.Body);
        if (response.Length == 0)
            return null;
        wire.Consume(response.Length);
        _usableUntil = response.ClosesConnection ? 0 : Environment.TickCount64 + IdleMilliseconds;
        if (request is WriteAccounts or PutIfVersion or DeleteIfVersion && response.Status == 412)
            return Answer.Conflict;
        if (request is AddToAccounts && response.Status == 400)
            return Answer.NoAdd;
        var isWrite = request is Put or PutIfUnchanged;
        if (response.Status != (isWrite || request is PutIfVersion ? 201 : request is DeleteIfVersion ? 202 : 200))
            return FailureOf(request, response);
        if (isWrite)
            _tag = Encoding.ASCII.GetString(response.Tag);
        if (request is PutIfVersion)
            return Answer.Success with { Version = long.Parse(response.Tag[1..^1], NumberStyles.HexNumber) };
        if (request is ListEntries)
            return AnswerOfListing(response.Body);
        if (request is ReadAccounts read)
            return TransactionJson.AnswerOf(read, response.Body);
        if (request is Verify verify && !response.Body.SequenceEqual(verify.Put.Value.Span))
            return new Answer("a key has the wrong value");
        if (request is Page page && response.Body.Count("\"key\":"u8) != page.Limit)
            return new Answer("a page is not full");

        // A batch gets 200 even if its puts fail.
        return request is Batch batch && response.Body.Count("\"status\":201"u8) != batch.Puts.Count
            ? new Answer("a put of the batch did not get 201")
            : Answer.Success;
    }

    private static Answer AnswerOfListing(ReadOnlySpan<byte> body)
    {
        var reader = new Utf8JsonReader(body);
        using var json = JsonDocument.ParseValue(ref reader);
        var entries = json.RootElement.GetProperty("entries"u8).EnumerateArray().Select(entry => new ListedEntry(
            entry.GetProperty("key"u8).GetString()!,
            long.Parse(entry.GetProperty("version"u8).GetString()!, NumberStyles.HexNumber),
            entry.GetProperty("value"u8).GetBytesFromBase64()));
        var next = json.RootElement.TryGetProperty("next"u8, out var key) ? key.GetString() : null;
        return Answer.Success with { Entries = [.. entries], Next = next };
    }

    private static string IfMatch(long version) => $"If-Match: \"{version:x16}\"\r\n";

    private static Answer FailureOf(Request request, HttpResponse response)
    {
        if (_lastRefusal is { } last && last.Request == request.GetType() && response.Body.SequenceEqual(last.Body))
            return last.Answer;
        var reason = Particulars().Replace(Encoding.UTF8.GetString(response.Body), "#").ReplaceLineEndings(" ");
        var answer = new Answer($"{request.GetType().Name} got {response.Status} {reason}", response.Status == 503);
        if (answer.IsRefusal)
            _lastRefusal = new Refusal(request.GetType(), response.Body.ToArray(), answer);
        return answer;
    }

    private ReadOnlyMemory<byte> Encode(Request request) => request switch
    {
        Get get => Encode($"GET /v0/entity?id={get.Key}{query}{_head}\r\n", []),
        Verify verify => Encode(new Get(verify.Put.Key)),
        Page page => Encode(
            $"GET /v0/keys?prefix={page.Prefix}&after={page.After}&limit={page.Limit}&values=1{_head}\r\n", []),
        ListEntries list => Encode(new Page(list.Prefix, list.After, list.Limit)),
        Put put => Encode(put, ""),
        PutIfVersion write => Encode(write.Put, IfMatch(write.Version)),
        DeleteIfVersion delete =>
            Encode($"DELETE /v0/entity?id={delete.Key}{query}{_head}{IfMatch(delete.Version)}\r\n", []),
        PutIfUnchanged write => Encode(write.Put, $"If-Match: {_tag}\r\n"),
        Batch batch => Encode(batch.Puts, ""),
        SharedBatch shared => Encode(shared.Calls, "Accept: application/x-ndjson\r\n"),
        ReadAccounts read => Post("transaction", TransactionJson.Of(read)),
        WriteAccounts write => Post("transaction", TransactionJson.Of(write)),
        AddToAccounts add => Post("transaction", TransactionJson.Of(add)),
        _ => throw new ArgumentOutOfRangeException(nameof(request), request, "a node has no route for this request"),
    };

    private ReadOnlyMemory<byte> Encode(Put put, string condition) => Encode(
        $"PUT /v0/entity?id={put.Key}{query}{_head}{condition}Content-Length: {put.Value.Length}\r\n\r\n",
        put.Value.Span);

    private ReadOnlyMemory<byte> Encode(IReadOnlyList<Request> operations, string headers)
    {
        _body.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(_body))
        {
            json.WriteStartObject();
            json.WriteStartArray("operations"u8);
            foreach (var operation in operations)
            {
                var put = operation as Put;
                json.WriteStartObject();
                json.WriteString("op"u8, put is null ? "get"u8 : "put"u8);
                json.WriteString("key"u8, put?.Key ?? ((Get)operation).Key);
                if (put is not null)
                    json.WriteBase64String("value"u8, put.Value.Span);
                json.WriteEndObject();
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        return Post("batch", _body.WrittenSpan, headers);
    }

    private ReadOnlyMemory<byte> Post(string route, ReadOnlySpan<byte> json, string headers = "") => Encode(
        $"POST /v0/{route}{_head}{headers}Content-Type: application/json\r\nContent-Length: {json.Length}\r\n\r\n",
        json);

    private ReadOnlyMemory<byte> Encode(string head, ReadOnlySpan<byte> body)
    {
        _output.ResetWrittenCount();
        Encoding.ASCII.GetBytes(head, _output);
        _output.Write(body);
        return _output.WrittenMemory;
    }

    /// <summary>Keys, versions and addresses, which would make each failure a reason of its own.</summary>
    [GeneratedRegex(@"[\w.:-]*\d\d[\w.:-]*")]
    private static partial Regex Particulars();

    private sealed record Refusal(Type Request, byte[] Body, Answer Answer);
}
