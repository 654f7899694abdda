using Akka.Configuration;
using Akka.TestKit;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.State;
using KvNode.Tests.Storage;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>The head start of a node's first flush. Time stands still unless the test advances it.</summary>
public sealed class FlushStaggerTests() : ActorTest(StillTime)
{
    private static readonly Config StillTime = ConfigurationFactory
        .ParseString("akka.scheduler.implementation = \"Akka.TestKit.TestScheduler, Akka.TestKit\"")
        .WithFallback(TestConfig.LocalInMemory);

    private static readonly StorageSettings Early = Samples.Settings with { FlushHeadStart = 0.75 };

    private readonly MemoryState _state = new();

    [Theory]
    [InlineData(3)]
    [InlineData(7)]
    [InlineData(100)]
    public void The_nodes_of_a_ring_flush_at_different_moments(int nodes)
    {
        var starts = Enumerable.Range(0, nodes).Select(FlushStagger.HeadStartOf).Order().Append(1).ToList();

        Assert.Equal(0, starts[0]);
        Assert.InRange(starts.Zip(starts.Skip(1), (start, next) => next - start).Min(), 0.4 / nodes, 1);
    }

    [Fact]
    public void The_first_flush_comes_after_fewer_entries()
    {
        var journal = Start(Early with { FlushAfterEvents = 8 });

        Write(journal, "a");
        Write(journal, "b");

        AwaitCondition(() => _state.Flushed > 0);
    }

    [Fact]
    public void The_first_flush_comes_after_less_time()
    {
        var (node, interval) = (TestNode.In(Sys), Early.FlushInterval);
        var metrics = new JournalMetrics(node.Meter);
        var flusher = Sys.ActorOf(Props.Create(() => new StateFlusher(node, _state, Early, metrics, TestActor)));
        flusher.Tell(new Identify(null), TestActor);
        ExpectMsg<ActorIdentity>();

        ((TestScheduler)Sys.Scheduler).Advance(interval / 4);

        ExpectMsg<TrimLog>();
    }

    [Fact]
    public void Only_the_first_flush_is_due_after_fewer_bytes()
    {
        using var folder = new RocksFolder();
        using var table = folder.Open();
        var state = new DirectState(table, flushBytes: 8_000, Early.FlushHeadStart);

        Assert.Equal((2, 8), (RowsUntilFlush(), RowsUntilFlush()));

        int RowsUntilFlush()
        {
            var rows = 0;
            for (; !state.IsFlushDue; rows++)
                state.Apply([RocksFolder.Row(rows, valueSize: 1_000)], table.Mark.SequenceNr + 1);
            state.Flush();
            return rows;
        }
    }

    private IActorRef Start(StorageSettings settings)
    {
        var (node, recovered) = (TestNode.In(Sys), new TaskCompletionSource());
        var progress = Samples.Progress();
        var journal = Sys.ActorOf(Props.Create(() =>
            new Journal(node, _state, new OpenPromises(), settings, progress, recovered, Sys.Scheduler)));
        AwaitCondition(() => recovered.Task.IsCompletedSuccessfully);
        return journal;
    }

    private void Write(IActorRef journal, string key)
    {
        journal.Take(TestStore.Write(Samples.Put(key, 1), TestActor));
        ExpectMsg<CommittedWrites>();
    }
}
