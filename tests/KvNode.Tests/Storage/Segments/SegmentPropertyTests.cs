using KvNode.Storage;
using KvNode.Storage.Segments;

namespace KvNode.Tests.Storage.Segments;

/// <summary><c>KV_SEGMENT_SEEDS</c> makes the runs longer.</summary>
public sealed class SegmentPropertyTests
{
    private const int Calls = 40;

    private static readonly int Seeds = LongRun.Number("KV_SEGMENT_SEEDS", 6);

    [Theory]
    [InlineData(true, 0)]
    [InlineData(true, 0.05)]
    [InlineData(false, 0)]
    [InlineData(false, 0.05)]
    public void A_power_cut_at_any_step_keeps_all_durable_events_and_brings_back_no_other(
        bool isSynced, double failureRate)
    {
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var steps = Run(seed, cutAt: -1);
            for (var step = 0; step < steps; step++)
                Run(seed, step);
        }

        int Run(int seed, int cutAt)
        {
            var script = new CrashScript(seed, isSynced);
            var failures = new Random(seed);
            script.Folder.CutAt = cutAt;
            script.Folder.Fails = () => failures.NextDouble() < failureRate;
            var failure = Record.Exception(() => script.Run(Calls));
            Assert.True(failure is null, $"seed {seed}, cut at step {cutAt}: {failure}");
            return script.Folder.Steps;
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_flipped_bit_fails_the_start_or_costs_at_most_the_last_event_of_a_killed_node(bool isStopped)
    {
        var outcomes = new HashSet<string>();
        for (var seed = 1; seed <= 100 * Seeds; seed++)
        {
            var chance = new Random(seed);
            var bench = Filled(seed, chance);
            var whole = bench.Replay();
            if (isStopped)
                bench.Log.Dispose();
            var bytes = chance.GetItems(bench.Folder.Files.Values.ToArray(), 1)[0].Bytes;
            // Headers are small, so aim at them.
            var offset = chance.Next(bytes.Length / LogBench.Block) * LogBench.Block;
            bytes[offset + chance.Next(chance.Next(2) == 0 ? 40 : LogBench.Block)] ^= (byte)(1 << chance.Next(8));

            outcomes.Add(OutcomeOf(bench, whole));
        }

        Assert.Equal(isStopped ? ["0 lost", "refused"] : ["0 lost", "1 lost", "refused"], outcomes.Order());
    }

    [Fact]
    public void Arbitrary_bytes_are_refused_or_end_the_journal()
    {
        for (var seed = 1; seed <= 100 * Seeds; seed++)
        {
            var chance = new Random(seed);
            var bench = Filled(seed, chance);
            var whole = bench.Replay();
            foreach (var file in bench.Folder.Files.Values.Where(_ => chance.Next(2) == 0))
            {
                // Past the salt, so that the lengths and numbers are looked at.
                var offset = chance.Next(file.Bytes.Length / LogBench.Block) * LogBench.Block + chance.Next(16, 36);
                chance.NextBytes(file.Bytes.AsSpan(offset, chance.Next(1, 30)));
                if (chance.Next(4) == 0)
                    file.Truncate(chance.Next(file.Bytes.Length));
            }

            Assert.NotEmpty(OutcomeOf(bench, whole));
        }
    }

    [Fact]
    public void An_index_with_arbitrary_changes_is_read_or_refused_without_an_exception()
    {
        var chance = new Random(1);
        var text = Filled(1, chance).Folder.Index!;
        Assert.Equal(text, SegmentIndex.Read(text)!.ToString());
        for (var i = 0; i < 1000 * Seeds; i++)
        {
            var changed = text.Remove(chance.Next(text.Length - 3), chance.Next(3));
            changed = changed.Insert(chance.Next(changed.Length), chance.GetString("\n -9fx\0", chance.Next(12)));

            Assert.True(SegmentIndex.Read(changed) is null or { Extents.Length: > 0 });
        }
    }

    /// <summary>With recycled files, and events in several of them.</summary>
    private static LogBench Filled(int seed, Random chance)
    {
        var bench = new LogBench(seed);
        bench.Append(20);
        bench.Log.Trim(LogBench.Name, 18);
        for (var count = chance.Next(1, 16); count > 0; count--)
            bench.Append(1, size: chance.Next(6000));
        return bench;
    }

    /// <summary>Asserts that whatever is replayed is the beginning of what was written.</summary>
    private static string OutcomeOf(LogBench bench, List<(long Number, byte[] Value)> whole)
    {
        bench.Restart();
        try
        {
            var found = bench.Replay();
            Assert.Equal(whole.Take(found.Count).Select(Text), found.Select(Text));
            return $"{whole.Count - found.Count} lost";
        }
        catch (TableDamagedException)
        {
            return "refused";
        }

        static string Text((long Number, byte[] Value) one) => $"{one.Number} {Convert.ToHexString(one.Value)}";
    }
}
