using KvMessages;
using KvNode.Replica.Journaling;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

public sealed class WriteGroupsTests
{
    private readonly WriteGroups _groups = new(maxGroup: 100, maxWaiting: 250, NodeLimits.Default);

    [Fact]
    public void A_single_write_is_committed_at_once()
    {
        Add("a");

        Assert.Equal(["a"], Next());
    }

    [Fact]
    public void Writes_that_arrive_during_a_commit_form_the_next_group()
    {
        Add("a");
        Next();
        Add("b");
        Add("c");
        Assert.Null(_groups.Next());

        Assert.Equal(["a"], Committed());

        Assert.Equal(["b", "c"], Next());
    }

    [Theory]
    [InlineData(99, 1)]
    [InlineData(100, 4)]
    public void Large_values_share_a_commit_on_a_slow_disk(int milliseconds, int values)
    {
        var groups = new WriteGroups(512 << 10, long.MaxValue, NodeLimits.Default)
        {
            CommitTime = TimeSpan.FromMilliseconds(milliseconds),
        };
        for (var i = 0; i < 8; i++)
            groups.Add(TestStore.Write(Samples.Put($"k{i}", 1, size: 1_000_000), ActorRefs.Nobody));

        Assert.Equal(values, groups.Next()!.Entries.Count);
    }

    [Theory]
    [InlineData(1, 500, "a b")]
    [InlineData(1, 99, "large a b")]
    [InlineData(300, 500, "large a b")]
    public void Small_writes_go_first_only_if_large_values_make_commits_slow(int smallMs, int largeMs, string expected)
    {
        var groups = AfterCommits(smallMs, largeMs);

        Assert.Equal(expected, Commit(groups, smallMs, ("large", 100_000), ("a", 1), ("b", 1)));
    }

    [Fact]
    public void Small_writes_neither_pass_a_value_of_their_key_nor_go_first_twice_in_a_row()
    {
        var groups = AfterCommits(smallMs: 1, largeMs: 500);

        Assert.Equal("a", Commit(groups, 500, ("large", 100_000), ("large", 1), ("a", 1)));
        Assert.Equal("large large b", Commit(groups, 500, ("b", 1)));
        Assert.Empty(groups.Pending);
    }

    [Fact]
    public void After_a_group_of_many_the_next_one_may_grow_until_it_is_as_large()
    {
        for (var i = 0; i < 8; i++)
            Add("a");
        Assert.False(_groups.MayGrow);
        Next();
        Add("b");
        Assert.False(_groups.MayGrow);

        Committed();

        Assert.True(_groups.MayGrow);
        for (var i = 0; i < 7; i++)
            Add("b");
        Assert.False(_groups.MayGrow);
    }

    [Fact]
    public void A_write_after_a_pause_waits_for_no_others()
    {
        for (var i = 0; i < 8; i++)
            Add("a");
        Next();
        Committed();
        Assert.Null(_groups.Next());

        Add("b");

        Assert.False(_groups.MayGrow);
    }

    [Fact]
    public void A_group_has_a_bound_but_takes_one_entry_that_is_larger()
    {
        Add("large", 150);
        Add("b", 60);
        Add("c", 60);

        Assert.Equal(["large"], Next());
        Committed();
        Assert.Equal(["b"], Next());
        Committed();
        Assert.Equal(["c"], Next());
    }

    [Fact]
    public void A_full_queue_refuses_writes_until_it_has_room()
    {
        Add("a", 150);
        Assert.Null(_groups.Refusal(Key.Of("k")));
        Add("b", 150);
        Assert.Contains("bytes are already queued for the journal", _groups.Refusal(Key.Of("k")));

        Next();

        Assert.Null(_groups.Refusal(Key.Of("k")));
    }

    [Fact]
    public void Giving_up_returns_every_unanswered_write()
    {
        Add("a");
        Next();
        Add("b");

        Assert.Equal(["a", "b"], _groups.GiveUp().Select(write => write.Entry.Key.ToString()));

        Assert.Null(_groups.Next());
        Add("c");
        Assert.Equal(["c"], Next());
    }

    [Fact]
    public void Of_large_values_that_overwrite_each_other_only_the_last_is_journaled_and_all_are_answered()
    {
        var groups = new WriteGroups(maxGroup: 50_000, maxWaiting: 1_000_000, NodeLimits.Default);
        Entry[] entries =
        [
            Samples.Put("a", 1, size: 40_000), Entry.Promise(Samples.Put("a", 1).Key, new Version(2)),
            Samples.Put("a", 3, size: 40_000), Samples.Put("a", 4, size: 60_000), Samples.Put("b", 5, size: 40_000),
        ];
        foreach (var entry in entries)
            groups.Add(TestStore.Write(entry, ActorRefs.Nobody));

        Assert.Equal([entries[1], entries[2]], groups.Next()!.Entries);
        Assert.Equal(entries[..3], groups.Committed().Writes.Select(write => write.Entry));
        Assert.Equal([entries[3]], groups.Next()!.Entries);
        groups.Committed();
        Assert.Equal([entries[4]], groups.Next()!.Entries);
    }

    [Fact]
    public void Late_writes_leave_the_queue_and_free_its_room()
    {
        var deadline = TimeSpan.FromSeconds(2);
        var late = TestStore.Write(Samples.Put("late", 1, size: 300), ActorRefs.Nobody) with { Deadline = deadline };
        Add("a");
        _groups.Add(late);
        Add("b");
        Assert.Null(_groups.TakeLate(deadline / 2));
        Assert.NotNull(_groups.Refusal(Key.Of("k")));

        Assert.Equal([late], _groups.TakeLate(deadline));

        Assert.Null(_groups.Refusal(Key.Of("k")));
        Assert.Equal(["a", "b"], Next());
    }

    private static WriteGroups AfterCommits(int smallMs, int largeMs)
    {
        var groups = new WriteGroups(512 << 10, long.MaxValue, NodeLimits.Default);
        Commit(groups, smallMs, ("small", 1));
        Commit(groups, largeMs, ("large", 100_000));
        return groups;
    }

    /// <returns>The keys of the group that is committed after these writes have arrived.</returns>
    private static string Commit(WriteGroups groups, int milliseconds, params (string Key, int Size)[] writes)
    {
        foreach (var (key, size) in writes)
            groups.Add(TestStore.Write(Samples.Put(key, 1, size: size), ActorRefs.Nobody));
        groups.Next();
        groups.CommitTime = TimeSpan.FromMilliseconds(milliseconds);
        return string.Join(' ', groups.Committed().Event.Entries.Select(NameOf));
    }

    private void Add(string key, int size = 1) =>
        _groups.Add(TestStore.Write(Samples.Put(key, 1, size: size), ActorRefs.Nobody));

    private IEnumerable<string>? Next() => _groups.Next()?.Entries.Select(NameOf);

    private IEnumerable<string> Committed() => _groups.Committed().Event.Entries.Select(NameOf);

    private static string NameOf(Entry entry) => entry.Key.ToString();
}
