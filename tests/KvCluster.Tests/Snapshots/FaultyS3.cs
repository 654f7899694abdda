using System.Text.RegularExpressions;
using KvTesting.Network;

namespace KvCluster.Tests.Snapshots;

/// <summary>Relays HTTP to an S3 server, a request a connection, and spoils every ETag of its answers.</summary>
internal sealed class FaultyS3 : IDisposable
{
    private readonly Lock _tampering = new();
    private readonly TcpProxy _proxy;

    public FaultyS3(int serverPort) => _proxy = new(() =>
    {
        var exchange = new Exchange(this);
        return new(serverPort) { ToServer = exchange.PassRequest, ToCaller = exchange.PassAnswer };
    });

    public string Options => $"--s3-endpoint http://{_proxy.Address}";

    /// <summary>Gets a request's first line and the server's answer, and returns what the client gets.</summary>
    public Func<string, string, string> Tamper { get; set; } = (_, answer) => answer;

    public void Dispose() => _proxy.Dispose();

    private string Spoil(string request, string answer)
    {
        lock (_tampering)
            return Tamper(request, Regex.Replace(answer, "(?i)\r\nETag: [^\r]*", "\r\nETag: \"no MD5\""));
    }

    /// <summary>The server is told to close the connection, so that its end marks the end of the answer.</summary>
    private sealed class Exchange(FaultyS3 owner)
    {
        private const string Continue = "HTTP/1.1 100 Continue\r\n\r\n";

        private string? _request;
        private string _answer = "";

        public Task<byte[]> PassRequest(byte[] bytes, CancellationToken _)
        {
            if (_request is not null || bytes.Length == 0)
                return Task.FromResult(bytes);
            var text = Encoding.Latin1.GetString(bytes);
            _request = text.Split('\r')[0];
            return Send(text.Insert(_request.Length, "\r\nConnection: close"));
        }

        public Task<byte[]> PassAnswer(byte[] bytes, CancellationToken _)
        {
            if (bytes.Length == 0)
                return Send(_request is null ? "" : owner.Spoil(_request, _answer));
            _answer += Encoding.Latin1.GetString(bytes);
            if (!_answer.StartsWith(Continue, StringComparison.Ordinal))
                return Send("");
            // The client waits for this before it sends the body.
            _answer = _answer[Continue.Length..];
            return Send(Continue);
        }

        private static Task<byte[]> Send(string text) => Task.FromResult(Encoding.Latin1.GetBytes(text));
    }
}
