using KvCommands.Bulk.Import;

namespace KvCommands.Tests.Bulk;

public sealed class DryRunTests
{
    private const string Past = "2001-01-01T00:00:00Z";

    private readonly FakeRing _ring = new();
    private readonly List<string> _listed = [];

    private ImportSettings Dry => new() { DryRunOutput = _listed.AddRange };

    [Theory]
    [InlineData(false, "overwrite\t{0}", "overwrite 2. Would skip: 1 expired.")]
    [InlineData(true, "skip\t{0}\talready present", "overwrite 0. Would skip: 2 already present, 1 expired.")]
    public async Task Each_line_is_listed_as_if_the_earlier_ones_were_written(bool keeps, string taken, string totals)
    {
        _ring.Values["old"] = "";

        var tally = await Import([$"new,1,{Past}", "new,2", "old,3", "new,4"], Dry with { NoOverwrite = keeps });

        Assert.Equal(
            ["skip\tnew\texpired", "create\tnew", taken.Replace("{0}", "old"), taken.Replace("{0}", "new")], _listed);
        Assert.Equal([$"Would create 1 entry and {totals}", "Nothing was written."], tally.DescribeDryRun());
        Assert.Empty(_ring.Puts);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_real_run_does_what_was_listed_for_keys_that_repeat_across_batches(bool keeps)
    {
        var chance = new Random(1);
        var before = Enumerable.Range(0, 1000).Select(i => $"k{i * 3}").ToList();
        before.ForEach(key => _ring.Values[key] = "before");
        var rows = Enumerable.Range(0, 5000)
            .Select(i => $"k{chance.Next(3000)},{i},{(chance.Next(4) == 0 ? Past : "")}")
            .Concat(["outside,1", ",bad"]).ToList();
        var settings = Dry with { Prefix = "k", NoOverwrite = keeps, SkipBadLines = true };

        var dry = await Import(rows, settings);
        Assert.Empty(_ring.Puts);
        var real = await Import(rows, settings with { DryRunOutput = null });

        Assert.Equal(real.Describe(), dry.Describe());
        Assert.Equal(_ring.Values.Keys.Except(before).Order(), Listed("create").Order());
        Assert.Equal(
            before.Where(key => _ring.Values[key] != "before").Order(), Listed("overwrite").Intersect(before).Order());
        Assert.Equal(real.Kept + real.Expired, Listed("skip").Count());
    }

    [Fact]
    public async Task A_key_can_neither_steer_the_terminal_nor_forge_a_line()
    {
        await Import(["\"a\e[2J\ncreate\tb\\\u202e\",1"], Dry);

        Assert.Equal("create\t" + @"a\x1b[2J\ncreate\tb\\\u202e", Assert.Single(_listed));
    }

    [Fact]
    public async Task It_stops_at_a_bad_line_and_lists_those_before()
    {
        await Assert.ThrowsAsync<InvalidDataException>(() => Import(["a,1", ",bad", "b,2"], Dry));

        Assert.Equal(["create\ta"], _listed);
    }

    [Fact]
    public async Task It_refuses_an_input_that_would_blank_a_value()
    {
        _ring.Values["a"] = "precious";

        Assert.Contains("would blank", (await Assert.ThrowsAsync<CommandFailure>(() => Import(["a,"], Dry))).Message);
    }

    [Fact]
    public async Task A_key_that_cannot_be_read_does_not_pass_for_a_new_one()
    {
        _ring.Unreadable = "a";

        await Assert.ThrowsAnyAsync<KvException>(() => Import(["a,1"], Dry));

        Assert.Empty(_listed);
    }

    [Fact]
    public void An_option_without_its_value_does_not_make_the_run_a_real_one()
    {
        Assert.Throws<CommandFailure>(() => IsDry("file", "--state", "--dry-run"));
        Assert.True(IsDry("--dry-run", "file"));
        Assert.False(IsDry("--", "--dry-run"));

        static bool IsDry(params string[] words) => DryRunOption.IsGiven(ImportCommand.Create().Parse(words), words);
    }

    private IEnumerable<string> Listed(string action) =>
        _listed.Select(line => line.Split('\t')).Where(fields => fields[0] == action).Select(fields => fields[1]);

    private async Task<Tally> Import(IEnumerable<string> rows, ImportSettings settings)
    {
        var time = TimeProvider.System;
        using var client = _ring.Connect();
        using var probe = _ring.Probe();
        using var progress = new Progress(TextWriter.Null, isTerminal: false, time);
        using var checkpoints = new Checkpoints(file: null, settings, probe, progress.Note, time);
        return await new Importer(client, settings, checkpoints, progress, new(client, time))
            .RunAsync(Inputs.Read($"key,value,expiresAt\n{string.Join('\n', rows)}"), resume: false, () => null);
    }
}
