using KvCommands.Bulk.Import;

namespace KvCommands.Tests.Bulk;

/// <summary>The ring is well, but asks an import to wait.</summary>
public sealed class ImportPauseTests
{
    private readonly FakeRing _ring = new();
    private readonly StringWriter _said = new();
    private readonly SkippingClock _skipping = SkippingClock.ForPeriodicTimers();

    [Theory]
    [InlineData(false, 0, 0)]
    [InlineData(true, 3, 5)]
    public async Task It_pauses_for_a_second_before_each_batch_while_a_follower_is_behind(
        bool isBehind, int leastSeconds, int mostSeconds)
    {
        _ring.IsFollowerBehind = isBehind;

        var tally = await Import(Enumerable.Range(0, 6000).Select(i => $"k{i},{i}"));

        Assert.Equal(6000, tally.Written);
        Assert.InRange((_skipping.GetUtcNow() - _skipping.Start).TotalSeconds, leastSeconds, mostSeconds);
        Assert.Equal(isBehind, _said.ToString().Contains("slows down"));
    }

    [Fact]
    public async Task A_put_of_a_key_that_has_expired_early_is_repeated()
    {
        var refusals = 0;
        (_ring.ProblemName, _ring.Fault) = ("expired-early", (key, _) => key == "a" && refusals++ < 3 ? 503 : null);

        var tally = await Import(["a,1", "b,2"]);

        Assert.Equal((2, 4), (tally.Written, refusals));
    }

    private async Task<Tally> Import(IEnumerable<string> rows)
    {
        var settings = new ImportSettings();
        using var client = _ring.Connect();
        using var progress = new Progress(_said, isTerminal: false, _skipping);
        using var probe = _ring.Probe();
        using var checkpoints = new Checkpoints(file: null, settings, probe, _said.Write, _skipping);
        return await new Importer(client, settings, checkpoints, progress, new(client, _skipping))
            .RunAsync(Inputs.Read($"key,value\n{string.Join('\n', rows)}"), resume: false, () => null);
    }
}
