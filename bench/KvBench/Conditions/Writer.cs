using System.Globalization;
using System.Text;
using KvBench.OpenLoop;

namespace KvBench.Conditions;

/// <summary>A client with one connection and one key. Each way to write returns the last status.</summary>
internal sealed class Writer(Uri node, string key) : IDisposable
{
    private const string Absent = "If-None-Match: *\r\n";

    private readonly HttpWire _wire = new(node);

    /// <summary>The header that holds for the value of the last answer.</summary>
    private string _unchanged = Absent;

    public ValueTask<int> Put() => Send("PUT", "", "value");

    public ValueTask<int> PutIfUnchanged() => Send("PUT", _unchanged, "value");

    public ValueTask<int> PutIfPresent() => Send("PUT", "If-Match: *\r\n", "value");

    public async ValueTask<int> Increment()
    {
        var status = await Send("GET", "", "");
        if (status is not (200 or 404))
            return status;
        var count = status == 200 ? long.Parse(After("\r\n\r\n"u8), CultureInfo.InvariantCulture) : 0;
        return await Send("PUT", _unchanged, (count + 1).ToString(CultureInfo.InvariantCulture));
    }

    public void Dispose() => _wire.Dispose();

    private async ValueTask<int> Send(string method, string condition, string body)
    {
        var request = Encoding.ASCII.GetBytes(
            $"{method} /v0/entity?id={key} HTTP/1.1\r\nHost: kv\r\n{condition}"
            + $"Content-Length: {body.Length}\r\n\r\n{body}");
        var status = await _wire.Exchange(request, CancellationToken.None);
        if (status < 500)
        {
            _unchanged = After("ETag: "u8) is { IsEmpty: false } rest
                ? $"If-Match: {Encoding.ASCII.GetString(rest[..rest.IndexOf("\r\n"u8)])}\r\n"
                : Absent;
        }

        return status;
    }

    /// <summary>The rest of the last answer; empty if it does not have the mark.</summary>
    private ReadOnlySpan<byte> After(ReadOnlySpan<byte> mark) =>
        _wire.Answer.IndexOf(mark) is >= 0 and var at ? _wire.Answer[(at + mark.Length)..] : [];
}
