using KvCommands.Snapshots.Archive;
using KvPlatform;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class PointTests : ArchiveTest
{
    [Fact]
    public async Task A_point_is_the_snapshot_and_the_last_change_of_each_key()
    {
        using var writer = await Begin();
        var first = Point(writer, "a=1 -b d=1 a=2");
        var second = Point(writer, "b= -d -e");

        Assert.Equal("a=2 c=0 d=1", StateAt(first));
        Assert.Equal("a=2 c=0 d=1", StateAt(second.AddMilliseconds(-1)));
        Assert.Equal("a=2 b= c=0", StateAt(second));
        Assert.Equal("a=2 b= c=0", StateAt());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1 << 20)]
    public async Task Corrections_count_only_for_their_own_point(int fileLength)
    {
        using var writer = await Begin(fileLength: fileLength);
        var first = Point(writer, "a=-5 d=1", corrections: "a=0 -d");
        Add(writer, "c=of-a-failed-view", writer.BeginPoint());
        var second = Point(writer, "b=5");

        Assert.Equal("a=0 b=0 c=0", StateAt(first));
        Assert.Equal("a=-5 b=5 c=0 d=1", StateAt(second));
    }

    [Fact]
    public async Task Changes_after_the_last_point_are_left_out()
    {
        using var writer = await Begin();
        Point(writer, "a=1");
        Add(writer, "a=half-a-transfer");
        writer.EndFile();

        Assert.Equal("a=1 b=0 c=0", StateAt());
    }

    [Fact]
    public async Task Two_followers_make_two_branches_that_do_not_mix()
    {
        using var one = await Begin();
        Point(one, "a=1");
        using var other = Fork(one.Id);
        var ofOne = Point(one, "b=one");
        var ofOther = Point(other, "c=other");
        var later = Point(one);

        Assert.Equal(["a=1 b=one c=0", "a=1 b=0 c=other", "a=1 b=one c=0"], new[] { ofOne, ofOther, later }
            .Select(time => StateAt(time)));
    }

    [Fact]
    public async Task The_newest_point_wins_over_a_newer_snapshot_that_has_none_yet()
    {
        using var old = await Begin();
        using var next = await Begin();
        Point(old, "a=1");
        Assert.Equal("a=1 b=0 c=0", StateAt());

        Point(next, "a=2");
        Assert.Equal("a=2 b=0 c=0", StateAt());
    }

    [Fact]
    public async Task A_time_outside_all_points_is_refused_and_the_nearest_are_named()
    {
        using var old = await Begin();
        var (first, last) = (Point(old), Point(old));
        Time.Advance(TimeSpan.FromHours(1));
        using var next = await Begin();
        var resumed = Point(next);

        Assert.EndsWith($"nearest is {Cells.Time(first)}.", Refusal(first.AddMilliseconds(-1)));
        Assert.EndsWith($"nearest are {Cells.Time(last)} and {Cells.Time(resumed)}.", Refusal(last.AddMinutes(1)));
        Assert.EndsWith($"nearest is {Cells.Time(resumed)}.", Refusal(resumed.AddMilliseconds(1)));

        string Refusal(DateTimeOffset at)
        {
            var refusal = Assert.Throws<CommandFailure>(() => StateAt(at));
            Assert.Equal(ExitCode.Failure, refusal.Code);
            return refusal.Message;
        }
    }

    [Fact]
    public async Task While_ring_time_leads_the_clocks_only_the_exact_time_of_a_point_is_taken()
    {
        using var writer = await Begin();
        var early = Leading("a=early");
        Time.Advance(TimeSpan.FromHours(1));
        var good = Leading("a=good");
        Time.Advance(TimeSpan.FromSeconds(1));

        var refusal = Assert.Throws<CommandFailure>(() => StateAt(Time.GetUtcNow()));

        Assert.Matches($"{Cells.Time(good)} if you have meant a clock.*, or {Cells.Time(early)}", refusal.Message);
        Assert.Equal("a=good b=0 c=0", StateAt(good));

        DateTimeOffset Leading(string changes)
        {
            Add(writer, changes);
            var ringTime = Time.GetUtcNow().AddHours(1);
            return writer.EndPoint(writer.BeginPoint(), ringTime, ringTime);
        }
    }

    [Fact]
    public async Task A_time_needs_an_id_once_another_ring_has_points()
    {
        using var lost = await Begin();
        var time = Point(lost, "a=1");
        Source.Identity = "empty";
        using var empty = await Begin();
        Point(empty);

        Assert.Contains("2 rings", Assert.Throws<CommandFailure>(() => StateAt(time)).Message);
        Assert.Equal("a=1 b=0 c=0", StateAt(time, lost.Id));
    }

    [Fact]
    public async Task Points_stay_in_order_when_ring_time_steps_back()
    {
        using var writer = await Begin();
        var first = Point(writer, "a=1");
        using var resumed = Fork(writer.Id);
        Add(resumed, "a=2");

        var second = resumed.EndPoint(resumed.BeginPoint(), first.AddMinutes(-1), first.AddMinutes(-1));

        Assert.True(second > first);
        Assert.Equal("a=2 b=0 c=0", StateAt());
    }

    [Theory]
    [InlineData("missing", "-* is missing or empty.")]
    [InlineData("cut", " is damaged or cut off.")]
    [InlineData("empty", "-* is missing or empty.")]
    [InlineData("swapped", " was written under another name")]
    public async Task A_bad_file_fails_a_restore_before_its_first_write(string damage, string said)
    {
        using var writer = await Begin();
        var intact = Point(writer, "a=1");
        Point(writer, "a=2");
        Point(writer, "a=3");
        var path = PathOf(writer.Id, 2);
        var bytes = File.ReadAllBytes(damage == "swapped" ? PathOf(writer.Id, 1) : path);
        File.Delete(path);
        if (damage != "missing")
            File.WriteAllBytes(path, bytes[..(damage switch { "cut" => ^40, "empty" => 0, _ => ^0 })]);

        var failure = await Assert.ThrowsAsync<InvalidDataException>(() => Restore());

        Assert.Contains(said, failure.Message);
        Assert.Contains($"The last intact point before it is {Cells.Time(intact)}", failure.Message);
        Assert.Empty(Target.Puts);
        Assert.Throws<InvalidDataException>(() => new ChainReader(Store, Catalog.Get(writer.Id)).Verify(Progress));
        await Restore(at: intact);
        Assert.Equal("a=1 b=0 c=0", TargetText());
    }

    [Fact]
    public async Task No_flipped_bit_changes_what_a_point_holds()
    {
        using var writer = await Begin();
        Point(writer, "a=1 -b", corrections: "c=2");
        var path = PathOf(writer.Id, 1);
        var bytes = File.ReadAllBytes(path);
        var file = Catalog.Get(writer.Id).Changes.Tip!;
        var whole = Unpack(bytes);

        for (var bit = 0; bit < bytes.Length * 8; bit++)
        {
            bytes[bit / 8] ^= (byte)(1 << (bit % 8));
            Assert.Contains(Unpack(bytes), new[] { whole, null });
            bytes[bit / 8] ^= (byte)(1 << (bit % 8));
        }

        string? Unpack(byte[] packed)
        {
            try
            {
                var lines = ChangeLines.Unpack(writer.Id, file, packed, new());
                return $"{Encoding.UTF8.GetString(lines.Lines.Span)}{lines.Trailer}";
            }
            catch (FormatException)
            {
                return null;
            }
        }
    }

    [Fact]
    public async Task Single_keys_and_a_prefix_are_restored_as_the_point_has_them()
    {
        using var writer = await Begin();
        Point(writer, "-a d=1 dd=2 e=3");

        var refusal = await Assert.ThrowsAsync<CommandFailure>(() => Restore(new() { Keys = new(["a", "b", "e"]) }));
        await Restore(new() { Keys = new(["b", "e"]) });
        await Restore(new("d"));

        Assert.Contains("does not have the key 'a'.", refusal.Message);
        Assert.Equal("b=0 d=1 dd=2 e=3", TargetText());
    }

    [Fact]
    public async Task New_versions_must_lie_after_the_point_and_each_of_its_changes()
    {
        using var writer = await Begin();
        var first = Point(writer);
        var ahead = Samples.Now.AddDays(1);
        writer.Add(new("a", [1]) { Version = new((ulong)ahead.ToUnixTimeMilliseconds() << 20) });
        Point(writer);
        using var resumed = Fork(writer.Id);
        Point(resumed);

        using var early = SavedState.Open(Store, SavedState.Find(Store, id: null, first, Said.WriteLine));
        using var late = SavedState.Open(Store, SavedState.Find(Store, id: null, at: null, Said.WriteLine));

        Assert.Equal((first, ahead), (early.LastWrite, late.LastWrite));
        Assert.NotEqual(early.Name, late.Name);
    }

    [Theory]
    [InlineData("ключ \"\n😀", new byte[] { 0xFF, 0, 10 }, "\"valueBase64\":\"/wAK\"")]
    [InlineData("k", new byte[] { 104, 10, 105 }, """{"key":"k","value":"h\ni","expiresAt":"2030-01-31T""")]
    [InlineData("k", new byte[0], "\"value\":\"\",")]
    public void A_line_keeps_its_key_value_expiry_and_version(string key, byte[] value, string text)
    {
        var line = new Change(key, value, Samples.Now) { Version = new(7) }.ToLine();

        var read = Change.Parse(line);

        Assert.Contains(text, Encoding.UTF8.GetString(line));
        Assert.Equal(key, Change.KeyIn(line));
        Assert.Equal((key, Samples.Now, new KvVersion(7)), (read.Key, read.ExpiresAt, read.Version));
        Assert.Equal(value, read.Value);
    }

    [Fact]
    public void A_deletion_is_a_key_and_a_mark() =>
        Assert.Equal("""{"key":"a","deleted":true}""", Encoding.UTF8.GetString(new Change("a", null).ToLine()));
}
