using System.Globalization;

namespace KvTesting.Proxy;

/// <summary>An HTTP/1.1 request or response. Its text is Latin-1, so that each character is one byte.</summary>
public sealed record Message(string StartLine, IReadOnlyList<(string Name, string Value)> Headers, string Body)
{
    private static readonly string[] OfOneConnection =
        ["Host", "Connection", "Keep-Alive", "Content-Length", "Transfer-Encoding", "Expect"];

    /// <summary>The headers that a proxy passes on.</summary>
    public IEnumerable<(string Name, string Value)> EndToEnd =>
        Headers.Where(header => !OfOneConnection.Contains(header.Name, StringComparer.OrdinalIgnoreCase));

    /// <summary>Of a response.</summary>
    public int Status => int.Parse(StartLine.Split(' ')[1], CultureInfo.InvariantCulture);

    public bool IsJsonLines =>
        Header("Content-Type")?.StartsWith("application/x-ndjson", StringComparison.Ordinal) == true;

    /// <summary>Up to the header that says how long the body is.</summary>
    public string Head =>
        $"{StartLine}\r\n{string.Concat(EndToEnd.Select(header => $"{header.Name}: {header.Value}\r\n"))}";

    public static Message Response(int status, IEnumerable<(string, string)> headers, string body) =>
        new($"HTTP/1.1 {status} Status", [.. headers], body);

    /// <returns>Null if the caller has closed the connection.</returns>
    public static async Task<Message?> ReadRequest(StreamReader reader, CancellationToken end)
    {
        if (await reader.ReadLineAsync(end) is not { } start)
            return null;
        var headers = new List<(string, string)>();
        while ((await ReadLine(reader, end)).Split(':', 2) is [var name, var value])
            headers.Add((name, value.Trim()));
        var head = new Message(start, headers, "");
        var length = int.Parse(head.Header("Content-Length") ?? "0", CultureInfo.InvariantCulture);
        var isChunked = head.Header("Transfer-Encoding") is not null;
        return head with { Body = isChunked ? await ReadChunks(reader, end) : await Read(reader, length, end) };
    }

    public string? Header(string name) =>
        Headers.FirstOrDefault(header => header.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;

    /// <summary>Replaces the header, or adds it.</summary>
    public Message With(string name, string value) => this with
    {
        Headers = [.. Headers.Where(old => !old.Name.Equals(name, StringComparison.OrdinalIgnoreCase)), (name, value)],
    };

    public string ToWire() =>
        Status is 204 or 304 ? $"{Head}\r\n" : $"{Head}Content-Length: {Body.Length}\r\n\r\n{Body}";

    private static async Task<string> ReadChunks(StreamReader reader, CancellationToken end)
    {
        var chunks = new List<string>();
        do
        {
            chunks.Add(await Read(reader, Convert.ToInt32(await ReadLine(reader, end), 16), end));
            await ReadLine(reader, end);
        }
        while (chunks[^1].Length > 0);
        return string.Concat(chunks);
    }

    private static async Task<string> ReadLine(StreamReader reader, CancellationToken end) =>
        await reader.ReadLineAsync(end) ?? throw new EndOfStreamException();

    private static async Task<string> Read(StreamReader reader, int length, CancellationToken end)
    {
        var text = new char[length];
        // A read of nothing would wait for the next byte.
        var read = length == 0 ? 0 : await reader.ReadBlockAsync(text, end);
        return read == length ? new(text) : throw new EndOfStreamException();
    }
}
