using KvMessages;
using KvNode.Replica;
using KvNode.Storage.Buffered;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Replica;

/// <summary>The scan has begun at <see cref="Start"/>.</summary>
public sealed class ExpiryScanTests
{
    private const long Start = 100_000;
    private const int StepEntries = 8192;

    private readonly ExpiryScan _scan = new(pageEntries: 64, StepEntries);
    private readonly List<Entry> _index = [];
    private bool _fails;

    public ExpiryScanTests() => _scan.Serve(log: 1, Start);

    [Fact]
    public void A_value_is_reported_once_and_only_after_the_delay()
    {
        Fill(Put("old", 1, Start - 5000), Put("a", 2, Start + 100), Put("b", 3, Start + 101));

        Assert.Empty(Step(Start + 99 + ExpiryScan.Delay));
        Assert.Equal(["a"], Step(Start + 100 + ExpiryScan.Delay));
        Assert.Equal(["b"], Step(Start + 5000));
        Assert.Empty(Step(Start + 6000));
    }

    [Theory]
    [InlineData(1UL, 1)]
    [InlineData(2UL, 0)]
    public void After_a_pause_it_goes_on_only_for_the_same_log(ulong log, int reports)
    {
        Fill(Put("a", 1, Start + 100));

        _scan.Serve(log, Start + 30_000);

        Assert.Equal(reports, Step(Start + 30_000).Count);
    }

    [Fact]
    public void A_mass_expiry_is_spread_over_steps_and_delays_no_later_one()
    {
        Fill([.. Enumerable.Range(0, 20_000).Select(i => Put($"mass{i:00000}", 1, Start)), Put("z", 1, Start + 1000)]);

        List<string>[] steps = [.. Enumerable.Range(1, 4).Select(second => Step(Start + (1000 * second)))];

        Assert.All(steps, step => Assert.InRange(step.Count, 0, StepEntries + 64));
        Assert.Equal("z", steps[1][0]);
        Assert.Equal(
            _index.Select(entry => $"{entry.Key}"), steps.SelectMany(step => step).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_failed_step_is_made_up_for_unless_the_sweep_has_passed_it()
    {
        Fill(Put("swept", 1, Start), Put("a", 1, Start + 1000));
        _fails = true;
        Assert.Throws<IOException>(() => Step(Start + 1000));
        Assert.Throws<IOException>(() => Step(Start + 2000));
        _fails = false;

        Assert.Equal(["a"], Step(Start + 3000, sweptUpTo: Start + 500));
    }

    [Fact]
    public void After_a_step_back_of_ring_time_new_values_are_reported()
    {
        Step(Start + 10_000);
        Step(Start);
        Fill(Put("a", 1, Start + 1000));

        Assert.Equal(["a"], Step(Start + 2000));
    }

    private void Fill(params Entry[] values) => _index.AddRange(values.Order(ExpiryOrder.Instance));

    private List<string> Step(long now, long? sweptUpTo = null)
    {
        var tombstones = new List<Entry>();
        _scan.Step(now, sweptUpTo, Read, tombstones);
        Assert.All(tombstones, tombstone => Assert.True(tombstone.IsTombstone));
        return tombstones.ConvertAll(tombstone => $"{tombstone.Key}");
    }

    private List<Entry> Read(Entry after, long upTo, int limit)
    {
        if (_fails)
            throw new IOException("the disk fails");
        var at = _index.BinarySearch(after, ExpiryOrder.Instance);
        return [.. _index.Skip(at < 0 ? ~at : at + 1).Take(limit).Where(entry => entry.ExpiresAt <= upTo)];
    }
}
