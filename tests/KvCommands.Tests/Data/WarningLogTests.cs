using System.Net.Sockets;
using KvCommands.Tests.Bulk;

namespace KvCommands.Tests.Data;

public sealed class WarningLogTests
{
    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public async Task An_attempt_that_is_repeated_with_success_can_be_hidden(bool hides, int lines)
    {
        var said = new List<string>();
        using var log = new WarningLog(said.Add) { HidesRetries = hides };
        using var http = new HttpClient(new FailingOnce());
        using var client = new KvClient(
            new KvClientOptions { LoggerFactory = log }.WithNodes("http://ring.invalid"), http);

        var results = await client.BatchAsync([KvOperation.Get("a")]);

        Assert.Null(Assert.Single(results).Error);
        Assert.Equal(lines, said.Count);
    }

    private sealed class FailingOnce() : DelegatingHandler(new FakeRing())
    {
        private int _batches;

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token) =>
            request.Content is not null && Interlocked.Increment(ref _batches) == 1
                ? throw new HttpRequestException("timed out", new SocketException((int)SocketError.TimedOut))
                : base.SendAsync(request, token);
    }
}
