using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>A probe tells what would become of a write.</summary>
public sealed class JournalProbeTests : ActorTest
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly MemoryState _state = new();
    private readonly JournalProgress _progress = Samples.Progress();
    private readonly IActorRef _journal;

    public JournalProbeTests()
        : base(TestConfig.LocalInMemory)
    {
        var (node, recovered) = (TestNode.In(Sys), new TaskCompletionSource());
        var settings = Samples.Settings with { RestartBackoffMin = TimeSpan.FromMilliseconds(20) };
        _journal = Sys.ActorOf(Props.Create(() =>
            new Journal(node, _state, new OpenPromises(), settings, _progress, recovered, Sys.Scheduler)));
        AwaitCondition(() => recovered.Task.IsCompletedSuccessfully && _state.Mark.SequenceNr == 1);
    }

    [Fact]
    public void An_idle_journal_commits_an_empty_event_of_which_no_peer_hears()
    {
        var announced = _progress.Durable;

        Assert.Null(Probe());

        Assert.Equal((2, announced), (_state.Mark.SequenceNr, _progress.Durable));
    }

    [Fact]
    public void A_probe_fails_while_the_state_does_and_succeeds_afterwards()
    {
        _state.Fault = new EntryTableException("read-only file system");

        Assert.Contains("read-only file system", Probe());

        _state.Fault = null;
        AwaitCondition(() => Probe() is null);
    }

    [Fact]
    public void A_probe_and_a_write_wait_for_the_flush_of_a_full_state()
    {
        _state.IsFullNow = true;
        Send();
        _journal.Take(TestStore.Write(Samples.Put("a", 1), TestActor));
        _journal.Tell(new Identify(0), TestActor);
        ExpectMsg<ActorIdentity>(Limit);
        Assert.Equal(1, _state.Mark.SequenceNr);

        _state.IsFullNow = false;
        _journal.Tell(new FlushNow(), ActorRefs.NoSender);

        Assert.Null(ExpectMsg<ProbeResult>(Limit).Failure);
        ExpectMsg<CommittedWrites>(Limit);
    }

    private void Send() => _journal.Tell(new StorageProbe(ProbeKind.Commit, TestActor, 0), ActorRefs.NoSender);

    private string? Probe()
    {
        Send();
        return ExpectMsg<ProbeResult>(Limit).Failure;
    }
}
