using KvNode.Replica.Journaling;

namespace KvNode.Tests.Replica.Journaling;

public sealed class JournalProgressTests
{
    private const string Journal = "journal-t-2";

    private readonly List<JournalPosition> _found = [];
    private readonly JournalProgress _progress;

    public JournalProgressTests() => _progress = new JournalProgress("t", _found.Add);

    [Fact]
    public void Only_the_first_recovery_says_where_the_journal_was_found_and_none_makes_it_durable()
    {
        _progress.Recovered(Journal, 7);
        _progress.Recovered(Journal, 9);

        Assert.Equal([new JournalPosition(2, 7)], _found);
        Assert.Equal(default, _progress.Durable);
    }

    [Fact]
    public void A_sync_covers_the_commits_that_came_before_it()
    {
        _progress.Committed(Journal, 7, isSynced: false);
        Assert.Equal(default, _progress.Durable);

        _progress.Sync(() =>
        {
            _progress.Committed(Journal, 8, isSynced: false);
            return true;
        });

        Assert.Equal(new JournalPosition(2, 7), _progress.Durable);
    }

    [Fact]
    public void A_sync_does_not_vouch_for_commits_that_a_crashed_database_may_have_lost()
    {
        _progress.Committed(Journal, 5, isSynced: true);
        _progress.Committed(Journal, 7, isSynced: false);

        _progress.Sync(() => false);
        _progress.Sync(() =>
        {
            _progress.Opening();
            return true;
        });
        _progress.Sync(() => true);

        Assert.Equal(new JournalPosition(2, 5), _progress.Durable);
    }

    [Fact]
    public void A_state_that_is_ahead_of_its_log_is_durable_only_after_a_trim_beyond_the_gap()
    {
        _progress.Opening();
        Assert.False(_progress.Sync(() => true));
        _progress.LostAfter(5);
        _progress.Opened();
        _progress.Trimmed(5);
        Assert.False(_progress.Sync(() => true));

        _progress.Trimmed(6);

        Assert.False(_progress.IsSynced);
        Assert.True(_progress.Sync(() => true));
        Assert.True(_progress.IsSynced);
    }
}
