using System.Text.RegularExpressions;

namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>Updates through a node that ignores <c>keepExpiry</c>. Both clocks stand still.</summary>
public sealed class FallbackTtlTests
{
    private const long Now = 1_800_000_000_400;

    [Theory]
    [InlineData(0, 4000, 4000)]
    [InlineData(100, 4000, 3900)]
    [InlineData(-100, 4000, 4100)]
    [InlineData(3_600_000, 4000, 3400)]
    [InlineData(-3_600_000, 4000, 4400)]
    [InlineData(100, 50, 1)]
    public async Task A_wrong_clock_shifts_the_expiry_once_and_by_under_a_second(int ahead, long life, long expected)
    {
        using var node = new ScriptedNode(request =>
        {
            if (request.Line.StartsWith("GET", StringComparison.Ordinal))
                return Expiring(Now + life);
            life = long.Parse(Regex.Match(request.Line, @"&ttl=(\d+)&keepExpiry=1").Groups[1].Value);
            return Reply.Created(Now << 20);
        });
        var options = Clients.OptionsFor(node);
        options.TimeProvider = new FakeTimeProvider(DateTimeOffset.FromUnixTimeMilliseconds(Now + ahead));
        using var kv = new KvClient(options);

        for (var i = 0; i < 3; i++)
        {
            var written = await kv.UpdateAsync("k", _ => [1]).WaitAsync(Clients.Patience);
            Assert.Equal((expected, Now + expected), (life, written!.ExpiresAt!.Value.ToUnixTimeMilliseconds()));
        }
    }

    private static Reply Expiring(long at) => Reply.Of(
        200, "v",
        $"ETag: \"{1:x16}\"\r\nKv-Expires-At: {at}\r\nDate: {DateTimeOffset.FromUnixTimeMilliseconds(Now):R}\r\n");
}
