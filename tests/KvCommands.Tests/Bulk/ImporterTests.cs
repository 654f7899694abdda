using System.Net.Sockets;
using KvCommands.Bulk.Import;
using KvTesting.Platform;
using Microsoft.Extensions.Time.Testing;

namespace KvCommands.Tests.Bulk;

public sealed class ImporterTests : IDisposable
{
    private readonly FakeRing _ring = new();
    private readonly StringWriter _said = new();
    private readonly SkippingClock _skipping = SkippingClock.ForPeriodicTimers();
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kv-import-");

    public void Dispose() => TestFiles.DeleteFolder(_folder.FullName);

    [Fact]
    public async Task The_last_line_for_a_key_wins_within_and_across_batches()
    {
        await Import(Enumerable.Range(0, 6000).Select(i => $"k{i % 700},{i}"));

        Assert.Equal(Enumerable.Range(5300, 700), _ring.Values.Values.Select(int.Parse).Order());
    }

    [Fact]
    public async Task A_put_with_an_unknown_outcome_is_repeated()
    {
        var faults = 2;
        _ring.Fault = (_, value) => value == "early" && faults-- > 0 ? 504 : null;

        var tally = await Import(["a,early", .. Rows(1500)]);

        Assert.Equal(["early", "early", "early"], _ring.Puts.Where(p => p.Key == "a").Select(p => p.Value));
        Assert.Equal((1501, 2), (tally.Written, tally.Repeated));
    }

    [Theory]
    [InlineData(1500)]
    [InlineData(6000)]
    public async Task A_line_that_an_unconfirmed_put_could_overwrite_waits_for_a_resume(int rowsBetween)
    {
        var faults = 1;
        _ring.Fault = (_, value) => value == "early" && faults-- > 0 ? 504 : null;
        string[] rows = ["a,early", .. Rows(rowsBetween), "a,late"];

        var error = await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Import(rows));

        Assert.StartsWith($"Line {rowsBetween + 3} was not sent", error.Message);
        Assert.Equal("early", _ring.Values["a"]);
        await Import(rows, resume: true);
        Assert.Equal(("late", rowsBetween + 1), (_ring.Values["a"], _ring.Values.Count));
    }

    [Theory]
    [InlineData(SocketError.Success, false)]
    [InlineData(SocketError.ConnectionRefused, false)]
    [InlineData(SocketError.TimedOut, true)]
    public async Task After_an_unconfirmed_put_a_resume_waits_until_no_node_can_hang(SocketError then, bool vouched)
    {
        _ring.Fault = (key, _) => key == "a" ? 504 : null;
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => Import(["a,early"], time: _skipping));
        (_ring.Fault, _ring.Liveness, _ring.Urls) = ((_, _) => null, SocketError.TimedOut, $"{_ring.Urls},http://b");

        var error = await Assert.ThrowsAsync<CommandFailure>(() => Import(["a,late"], resume: true));

        Assert.Equal(7, error.Code);
        Assert.Contains("a node may hang: http://ring.invalid (", error.Message);
        Assert.Empty(_ring.Values);
        _ring.Liveness = then;
        await Import(["a,late"], new(AssumeStopped: vouched), resume: true);
        Assert.Equal("late", _ring.Values["a"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_node_that_begins_to_hang_with_a_put_prevents_success_until_it_is_stopped(bool vouched)
    {
        _ring.Fault = (_, _) =>
        {
            (_ring.Fault, _ring.Liveness) = ((_, _) => null, SocketError.TimedOut);
            return 504;
        };

        var error = await Assert.ThrowsAsync<CommandFailure>(() => Import(["a,1"], new(AssumeStopped: vouched)));

        Assert.Equal((7, "1"), (error.Code, _ring.Values["a"]));
        await Assert.ThrowsAsync<CommandFailure>(() => Import(["a,1"], resume: false));
        _ring.Liveness = SocketError.ConnectionRefused;
        Assert.Equal(1, (await Import(["a,1"], resume: true)).Earlier);
    }

    [Fact]
    public async Task An_unconfirmed_put_that_could_revive_a_deleted_key_prevents_success_too()
    {
        var settings = new ImportSettings(NoOverwrite: true);
        string[] rows = ["a,first", .. Rows(1500), "a,second"];
        var faults = 1;
        _ring.Fault = (key, _) => key == "a" && faults-- > 0 ? 504 : null;
        _ring.Liveness = SocketError.TimedOut;

        var error = await Assert.ThrowsAsync<CommandFailure>(() => Import(rows, settings));

        Assert.Equal((7, "first"), (error.Code, _ring.Values["a"]));
        await Assert.ThrowsAsync<CommandFailure>(() => Import(rows, settings, resume: true));
        _ring.Liveness = SocketError.Success;
        Assert.Equal(rows.Length, (await Import(rows, settings, resume: true)).Earlier);
    }

    /// <summary>A put may start for 5 s after it was sent, even if its request fails at once, and takes 2 s.</summary>
    [Fact]
    public async Task Success_waits_for_a_put_that_starts_just_before_its_batch_expires()
    {
        var faults = 1;
        _ring.Fault = (_, _) => faults-- > 0 ? 504 : null;

        await Import(["a,1"]);

        Assert.InRange((_skipping.GetUtcNow() - _skipping.Start).TotalSeconds, 7, 10);
    }

    [Fact]
    public async Task The_state_tells_of_puts_in_doubt_before_the_first_one_arrives()
    {
        ImportState? seen = null;
        _ring.Fault = (_, _) =>
        {
            seen = new StateFile<ImportState>(Path.Combine(_folder.FullName, "state"), TimeProvider.System).Load();
            return null;
        };

        await Import(["a,1"]);

        Assert.True(seen?.InDoubt);
    }

    [Fact]
    public async Task A_silent_node_does_not_hold_up_a_resume_if_every_put_was_answered()
    {
        await Assert.ThrowsAsync<InvalidDataException>(() => Import(["a,1", "bad"]));
        _ring.Liveness = SocketError.TimedOut;

        Assert.Equal(1, (await Import(["a,1", "b,2"], resume: true)).Written);
    }

    [Fact]
    public async Task A_resume_with_another_ring_writes_nothing_and_keeps_the_state()
    {
        _ring.Identity = "first";
        await Assert.ThrowsAsync<InvalidDataException>(() => Import(["a,1", "bad"]));
        _ring.Identity = "second";

        var error = await Assert.ThrowsAsync<CommandFailure>(() => Import(["a,1", "b,2"], resume: true));

        Assert.Contains("the ring first at http://ring.invalid, but this is the ring second", error.Message);
        Assert.Single(_ring.Puts);
        (_ring.Identity, _ring.Urls) = ("first", "http://moved.invalid");
        Assert.Equal(1, (await Import(["a,1", "b,2"], resume: true)).Earlier);
    }

    [Fact]
    public async Task A_put_that_is_never_acknowledged_ends_the_import_as_unknown()
    {
        _ring.Fault = (key, _) => key == "a" ? 504 : null;

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(
            () => Import(["a,early", .. Rows(1500), "a,late"], time: _skipping));

        Assert.DoesNotContain(_ring.Puts, put => put.Value == "late");
    }

    [Fact]
    public async Task Without_overwriting_a_key_keeps_its_first_value()
    {
        _ring.Values["a"] = "old";

        var tally = await Import(["a,new", "b,1", "b,2"], new(NoOverwrite: true));

        Assert.Equal(["old", "1"], _ring.Values.Values);
        Assert.Equal(["Imported 1 entry. Skipped: 2 already present."], tally.Describe());
    }

    [Fact]
    public async Task An_expiry_is_kept_and_what_has_expired_or_lacks_the_prefix_is_only_counted()
    {
        var time = new FakeTimeProvider(new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero));

        var tally = await Import(["a1,1,2030-01-01T00:01Z", "a2,2,2030-01-01T00:00Z", "b,3"], new("a"), time: time);

        Assert.Equal([("a1", "1", 60_000)], _ring.Puts);
        Assert.Equal(["Imported 1 entry. Skipped: 1 expired, 1 outside the prefix."], tally.Describe());
    }

    [Fact]
    public async Task A_value_that_the_ring_refuses_is_a_bad_line_and_the_line_before_it_counts()
    {
        _ring.Fault = (_, value) => value == "huge" ? 413 : null;

        var error = await Assert.ThrowsAsync<InvalidDataException>(() => Import(["a,1", "a,huge"]));
        var tally = await Import(["b,1", "b,huge", "\u001B[2J,1,x\u001B"], new(SkipBadLines: true));

        Assert.StartsWith("Line 3: The value of the key 'a' has 4 bytes", error.Message);
        Assert.Equal((1, 2, "1"), (tally.Written, tally.Bad, _ring.Values["b"]));
        Assert.Contains(@"Line 4 is skipped: The expiry 'x\x1b'", _said.ToString());
    }

    [Fact]
    public async Task A_bad_line_stops_exactly_there_and_can_be_mended_before_resuming()
    {
        await Assert.ThrowsAsync<InvalidDataException>(() => Import([.. Rows(2500), "bad", "z,1"]));
        Assert.Equal(2500, _ring.Values.Count);

        await Import([.. Rows(2500), "bad,mended", "z,1"], resume: true);

        Assert.Equal((2502, 2502), (_ring.Values.Count, _ring.Puts.Count));
        Assert.Empty(_folder.GetFiles());
    }

    [Fact]
    public async Task A_finished_import_removes_its_state_although_a_save_has_failed()
    {
        await Assert.ThrowsAsync<InvalidDataException>(() => Import(["a,1", "bad"]));
        _folder.CreateSubdirectory("state.new");

        await Import(["a,1", "bad,mended"], resume: true);

        Assert.Contains("Cannot save progress", _said.ToString());
        Assert.Empty(_folder.GetFiles());
    }

    [Fact]
    public async Task A_failed_batch_is_sent_again_although_later_ones_had_succeeded()
    {
        _ring.Fault = (key, _) => key == "k1100" ? 403 : null;
        await Assert.ThrowsAsync<KvRefusedException>(() => Import(Rows(5000)));
        _ring.Fault = (_, _) => null;

        var tally = await Import(Rows(5000), resume: true);

        Assert.Equal((5000, 1024), (_ring.Values.Count, tally.Earlier));
    }

    [Theory]
    [InlineData("a,2", "", "input has changed")]
    [InlineData("", "", "input has changed")]
    [InlineData("a,1", "a", "Use the same options")]
    public async Task A_resumed_import_notices_another_input_or_prefix(string first, string prefix, string cause)
    {
        await Assert.ThrowsAsync<InvalidDataException>(() => Import(["a,1", "b,1", "bad"]));

        var error = await Assert.ThrowsAsync<CommandFailure>(
            () => Import([first, "b,1", "c,1"], new(prefix), resume: true));

        Assert.Contains(cause, error.Message);
        Assert.Equal(2, _ring.Puts.Count);
    }

    [Fact]
    public async Task A_file_that_is_no_state_is_not_replaced()
    {
        var path = Path.Combine(_folder.FullName, "state");
        await File.WriteAllTextAsync(path, "precious");

        await Assert.ThrowsAsync<CommandFailure>(() => Import(["a,1"]));

        Assert.Equal("precious", await File.ReadAllTextAsync(path));
    }

    private static IEnumerable<string> Rows(int count) => Enumerable.Range(0, count).Select(i => $"k{i},{i}");

    private async Task<Tally> Import(
        IEnumerable<string> rows, ImportSettings? settings = null, bool resume = false, TimeProvider? time = null)
    {
        (settings, time) = (settings ?? new(), time ?? TimeProvider.System);
        using var client = _ring.Connect();
        using var progress = new Progress(_said, isTerminal: false, time);
        using var probe = _ring.Probe();
        using var checkpoints = new Checkpoints(
            new(Path.Combine(_folder.FullName, "state"), time), settings, probe, _said.Write, _skipping);
        return await new Importer(client, settings, checkpoints, progress, new(client, time))
            .RunAsync(Inputs.Read($"key,value,expiresAt\n{string.Join('\n', rows)}"), resume, () => null);
    }
}
