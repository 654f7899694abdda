using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.State;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>The journal, when what it writes to fails or stalls.</summary>
public sealed class JournalFaultTests : ActorTest
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    private readonly MemoryState _state = new();
    private readonly JournalFaults _faults;
    private readonly TaskCompletionSource _recovered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _version;

    public JournalFaultTests()
        : base(FaultyJournal.Config) => _faults = JournalFaults.Of(Sys);

    [Fact]
    public void What_is_committed_is_in_the_state_before_the_writer_knows()
    {
        var journal = Start();

        var written = Assert.Single(Assert.IsType<CommittedWrites>(Write(journal, "a")).Writes);

        Assert.Equal(written.Entry, Held("a"));
    }

    [Fact]
    public void A_write_that_the_journal_fails_is_refused_and_writes_go_on_after_a_pause()
    {
        var journal = Start();
        Write(journal, "a");
        _faults.WritesFail = true;

        var refusal = Assert.IsType<JournalRefusal>(Write(journal, "b"));

        Assert.Contains("disk full", refusal.Reason);
        Assert.Null(Held("b"));
        _faults.WritesFail = false;
        UntilItWrites(journal);
        Assert.NotNull(Held("a"));
        Assert.Null(Held("b"));
    }

    [Fact]
    public void A_failure_ends_the_change_log()
    {
        var journal = Start();
        var cursor = Poll(default).Next;
        Write(journal, "a");
        Assert.Equal(Key.Of("a"), Assert.Single(Poll(cursor).Entries).Key);

        _faults.WritesFail = true;
        Write(journal, "b");
        _faults.WritesFail = false;
        UntilItWrites(journal);

        Assert.True(Poll(cursor).IsGap);

        Changes Poll(ChangeCursor after)
        {
            journal.Tell(new ReadChanges(ChangeFilter.Of(KeyPrefix.Empty), after), TestActor);
            return ExpectMsg<Changes>(Limit);
        }
    }

    [Fact]
    public void A_journal_that_can_be_read_but_not_written_is_reopened_with_backoff()
    {
        var journal = Start();
        _faults.WritesFail = true;

        EventFilter.Error(contains: $"reopening it in {4 * Pause.TotalMilliseconds} ms")
            .ExpectOne(() => Write(journal, "a"));
    }

    [Fact]
    public void All_that_waits_for_a_journal_that_stalls_and_then_fails_is_refused()
    {
        var journal = Start();
        _faults.Stall();
        for (var i = 0; i < 10; i++)
            Tell(journal, $"k{i}");
        _faults.WritesFail = true;

        _faults.Release();

        for (var i = 0; i < 10; i++)
            Assert.Contains("disk full", ExpectMsg<JournalRefusal>(Limit).Reason);
    }

    [Fact]
    public void While_the_state_is_full_and_cannot_be_flushed_writes_are_refused()
    {
        var journal = Start();
        _state.IsFullNow = true;
        Tell(journal, "waiting");

        journal.Tell(new FlushFailed(), ActorRefs.NoSender);

        Assert.StartsWith("the state is full", ExpectMsg<JournalRefusal>(Limit).Reason);
        Assert.StartsWith("the state is full", Assert.IsType<JournalRefusal>(Write(journal, "a")).Reason);

        _state.IsFullNow = false;
        Assert.IsType<CommittedWrites>(Write(journal, "a"));
    }

    [Fact]
    public void A_group_that_the_state_does_not_take_is_brought_there_when_the_journal_is_opened_anew()
    {
        var journal = Start();
        _state.Fault = new EntryTableException("no space left");

        var refusal = Assert.IsType<JournalRefusal>(Write(journal, "a"));

        Assert.Equal("no space left", refusal.Reason);
        _state.Fault = null;
        UntilItWrites(journal);
        Assert.Equal(refusal.Write.Entry, Held("a"));
    }

    [Fact]
    public void A_first_event_that_the_state_does_not_take_reopens_the_journal_without_a_crash()
    {
        var errors = CreateTestProbe();
        Sys.EventStream.Subscribe(errors, typeof(Akka.Event.Error));
        _state.Fault = new EntryTableException("no space left");

        var journal = Open();

        var first = errors.ExpectMsg<Akka.Event.Error>(Limit).Message.ToString();
        Assert.Matches("^the journal failed; .*: no space left$", first);
        _state.Fault = null;
        UntilItWrites(journal);
    }

    [Fact]
    public void A_replacement_is_refused_only_after_the_journal_has_recovered()
    {
        var journal = Start();
        (_faults.WritesFail, _faults.ReadsFail) = (true, true);
        var replica = CreateTestProbe();
        journal.Take(TestStore.Write(Next("a"), replica.Ref) with { IsReplacement = true });
        Write(journal, "b");
        AwaitCondition(() => _faults.FailedReads >= 2);
        Assert.False(replica.HasMessages);

        (_faults.WritesFail, _faults.ReadsFail) = (false, false);

        replica.ExpectMsg<JournalRefusal>(Limit);
    }

    [Fact]
    public async Task A_journal_that_cannot_be_read_at_the_start_is_an_error()
    {
        _faults.ReadsFail = true;
        Open();

        var failure = await Assert.ThrowsAsync<IOException>(() => _recovered.Task.WaitAsync(Limit));

        Assert.Contains("disk gone", failure.Message);
    }

    [Fact]
    public void A_flush_on_request_is_done_when_the_state_has_flushed_everything()
    {
        var journal = Start();
        for (var i = 0; i < 5; i++)
            Write(journal, $"k{i}");

        journal.Tell(new FlushNow(), TestActor);

        ExpectMsg<FlushDone>(Limit);
        // The start is an event, too.
        Assert.Equal(6, _state.Flushed);
    }

    [Fact]
    public void A_flush_that_fails_is_tried_again()
    {
        var journal = Start();
        Write(journal, "a");
        _state.Fault = new EntryTableException("no space left");
        journal.Tell(new FlushNow(), TestActor);
        AwaitCondition(() => _state.FailedFlushes >= 2);

        _state.Fault = null;

        ExpectMsg<FlushDone>(Limit);
    }

    [Fact]
    public void What_a_start_has_replayed_counts_for_the_next_flush()
    {
        var first = Start();
        for (var i = 0; i < 3; i++)
            Write(first, $"k{i}");
        Watch(first);
        Sys.Stop(first);
        ExpectTerminated(first, Limit);

        // As after a crash: what was not flushed is gone.
        var state = new MemoryState();
        var second = Open(state, Samples.Settings with { FlushAfterEvents = 4 });
        UntilItWrites(second);

        AwaitCondition(() => state.Flushed > 0);
    }

    /// <summary>Waits for the event of the start too, which a test's fault would otherwise hit first.</summary>
    private IActorRef Start()
    {
        var journal = Open();
        AwaitCondition(() => _recovered.Task.IsCompletedSuccessfully && _state.Mark.SequenceNr == 1);
        return journal;
    }

    private IActorRef Open() =>
        Open(_state, Samples.Settings with { RestartBackoffMin = Pause, RestartBackoffMax = 8 * Pause });

    private IActorRef Open(IEntryState state, StorageSettings settings)
    {
        var node = TestNode.In(Sys);
        return Sys.ActorOf(Props.Create(() =>
            new Journal(node, state, new OpenPromises(), settings, Samples.Progress(), _recovered, Sys.Scheduler)));
    }

    private Entry Next(string key) => Samples.Put(key, ++_version);

    private void Tell(IActorRef journal, string key) =>
        journal.Take(TestStore.Write(Next(key), TestActor));

    /// <returns>A <see cref="CommittedWrites"/> or a <see cref="JournalRefusal"/>.</returns>
    private object Write(IActorRef journal, string key)
    {
        Tell(journal, key);
        return ExpectMsg<object>(Limit);
    }

    private Entry? Held(string key)
    {
        Assert.True(_state.TryFind(Key.Of(key), Version.None, out var entry));
        return entry;
    }

    private void UntilItWrites(IActorRef journal) =>
        AwaitCondition(() => Write(journal, "again") is CommittedWrites);
}
