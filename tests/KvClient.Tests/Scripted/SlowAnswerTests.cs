using System.Net;

namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>The first answer arrives byte by byte, by the test's clock. A call has 15 s, and an attempt 5 s.</summary>
public sealed class SlowAnswerTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData(new[] { 3, 3, 3 }, null)]
    [InlineData(new[] { 6 }, 5)]
    [InlineData(new[] { 2, 6 }, 7)]
    [InlineData(new[] { 3, 3, 3, 3 }, 10)]
    public async Task An_answer_is_given_up_only_when_it_stalls_or_one_attempt_s_time_is_left(
        int[] pauses, int? givenUpAfter)
    {
        var began = _time.GetTimestamp();
        using var http = new HttpClient(new FirstSlow(new Trickle(_time, pauses)));
        var options = new KvClientOptions { TimeProvider = _time }.WithNodes(["http://a.test", "http://b.test"]);
        using var kv = new KvClient(options, http);

        var value = await kv.GetTextAsync("k").WaitAsync(Clients.Patience);

        Assert.Equal(givenUpAfter is null ? "sss" : "quick", value);
        Assert.Equal(TimeSpan.FromSeconds(givenUpAfter ?? pauses.Sum()), _time.GetElapsedTime(began));
    }

    private sealed class FirstSlow(HttpContent slow) : HttpMessageHandler
    {
        private int _reads;

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var isSlow = request.RequestUri!.AbsolutePath == "/v0/entity" && _reads++ == 0;
            return Task.FromResult(new HttpResponseMessage
            {
                Content = isSlow ? slow : new StringContent("quick"),
                Headers = { ETag = new("\"0000000000000001\"") },
            });
        }
    }

    /// <param name="pauses">The seconds before each byte.</param>
    private sealed class Trickle(FakeTimeProvider time, int[] pauses) : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            SerializeToStreamAsync(stream, context, CancellationToken.None);

        protected override async Task SerializeToStreamAsync(
            Stream stream, TransportContext? context, CancellationToken cancellationToken)
        {
            foreach (var pause in pauses)
            {
                for (var second = 0; second < pause; second++)
                {
                    time.Advance(TimeSpan.FromSeconds(1));
                    cancellationToken.ThrowIfCancellationRequested();
                }

                await stream.WriteAsync("s"u8.ToArray(), cancellationToken);
            }
        }

        protected override bool TryComputeLength(out long length)
        {
            length = pauses.Length;
            return true;
        }
    }
}
