using System.Buffers;
using System.Text;
using System.Text.Json;
using KvBench.OpenLoop;

namespace KvBench.Clients;

/// <summary>Asks one of our nodes over HTTP/1.1.</summary>
/// <param name="query">Appended to the query string of each request for one key.</param>
internal sealed class NodeClient(Uri node, string query = "") : StoreClient(node)
{
    private readonly ArrayBufferWriter<byte> _output = new();
    private readonly ArrayBufferWriter<byte> _json = new();
    private readonly ArrayBufferWriter<byte> _chunks = new();

    private Request? _request;

    /// <summary>The <c>ETag</c> of this connection's last write.</summary>
    private string _tag = "";

    public override void Send(Request request)
    {
        _request = request;
        switch (request)
        {
            case Get get:
                Send($"GET /v0/entity?id={get.Key}{query} HTTP/1.1\r\nHost: kv\r\n\r\n", []);
                break;
            case Put put:
                SendPut(put, "");
                break;
            case PutIfUnchanged write:
                SendPut(write.Put, $"If-Match: {_tag}\r\n");
                break;
            case Batch batch:
                SendBatch(batch);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(request), request, "a node has no route for this request");
        }
    }

    public override Answer? Receive()
    {
        Wire.Read();
        _chunks.ResetWrittenCount();
        var length = Chunks.AreAnnounced(Wire.Unread)
            ? Chunks.Read(Wire.Unread, _chunks)
            : HttpWire.LengthOf(Wire.Unread);
        if (Wire.Unread.Length < length)
            return null;
        var answer = Judge(Wire.Unread[..length]);
        Wire.Consume(length);
        return answer;
    }

    private static string TagOf(ReadOnlySpan<byte> response)
    {
        var name = "\r\nETag: "u8;
        var at = response.IndexOf(name);
        if (at < 0)
            throw new IOException("the answer to a write has no ETag");
        var rest = response[(at + name.Length)..];
        return Encoding.ASCII.GetString(rest[..rest.IndexOf((byte)'\r')]);
    }

    private Answer Judge(ReadOnlySpan<byte> response)
    {
        var isWrite = _request is Put or PutIfUnchanged;
        var status = HttpWire.StatusOf(response);
        if (status != (isWrite ? 201 : 200))
            return new Answer($"HTTP status {status}");
        if (isWrite)
            _tag = TagOf(response);

        // A batch gets 200 even if its puts fail.
        var content = _chunks.WrittenCount > 0 ? _chunks.WrittenSpan : response;
        return _request is Batch batch && content.Count("\"status\":201"u8) != batch.Puts.Count
            ? new Answer("a put of the batch did not get 201")
            : Answer.Success;
    }

    private void SendPut(Put put, string condition) => Send(
        $"PUT /v0/entity?id={put.Key}{query} HTTP/1.1\r\nHost: kv\r\n{condition}"
        + $"Content-Length: {put.Value.Length}\r\n\r\n",
        put.Value.Span);

    private void SendBatch(Batch batch)
    {
        _json.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(_json))
        {
            json.WriteStartObject();
            json.WriteStartArray("operations"u8);
            foreach (var put in batch.Puts)
            {
                json.WriteStartObject();
                json.WriteString("op"u8, "put"u8);
                json.WriteString("key"u8, put.Key);
                json.WriteBase64String("value"u8, put.Value.Span);
                json.WriteEndObject();
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        Send(
            "POST /v0/batch HTTP/1.1\r\nHost: kv\r\nContent-Type: application/json\r\n"
            + $"Content-Length: {_json.WrittenCount}\r\n\r\n",
            _json.WrittenSpan);
    }

    private void Send(string head, ReadOnlySpan<byte> body)
    {
        _output.ResetWrittenCount();
        Encoding.ASCII.GetBytes(head, _output);
        _output.Write(body);
        Wire.Write(_output.WrittenSpan);
    }
}
