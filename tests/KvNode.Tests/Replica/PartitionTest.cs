using Akka.Configuration;
using KvMessages;
using KvMessages.Repair;
using KvNode.Clock;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Replica.Partitions;
using KvNode.Tests.Clock;

namespace KvNode.Tests.Replica;

/// <summary>A partition's replica with its journal, whose events and state outlive both of them.</summary>
public abstract class PartitionTest : ActorTest
{
    private readonly JournalProgress _progress = KvNode.Tests.Storage.Samples.Progress();

    protected PartitionTest()
        : this(TestConfig.LocalInMemory)
    {
    }

    protected PartitionTest(Config config)
        : base(config)
    {
        Late = new LateRequests(Time);
        var node = TestNode.In(Sys);
        var settings = KvNode.Tests.Storage.Samples.Settings;
        var recovered = new TaskCompletionSource();
        Journal = Sys.ActorOf(Props.Create(() =>
            new Journal(node, State, Promises, settings, _progress, recovered, Time)));
        AwaitCondition(() => recovered.Task.IsCompletedSuccessfully);
    }

    protected static Key Key { get; } = Key.Of("k");

    internal MemoryState State { get; } = new();

    internal OpenPromises Promises { get; } = new();

    protected RepairMark Mark { get; set; }

    protected IActorRef Journal { get; }

    /// <summary>The clock that deadlines belong to.</summary>
    internal HandClock Time { get; } = new();

    internal Claims Claims => field ??= new Claims(Time);

    internal LateRequests Late { get; }

    internal HybridClock Clock { get; } = new(
        TimeProvider.System,
        new MemoryCeiling(),
        0,
        new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)));

    internal static Entry Value(int version) =>
        Entry.Put(Key, Version.Of(version, 0, 0), new[] { (byte)version });

    internal IActorRef Start(IActorRef? journal = null)
    {
        var store = TestStore.Of(State, journal is null ? Journal : new OneByOne(journal), Late) with
        {
            Progress = _progress,
            Promises = Promises,
            Claims = Claims,
        };
        return Sys.ActorOf(Replicas.Props(Clock, store, _ => Mark, new ReplicaMemory(State.Highest)));
    }

    internal ReplicaReply Write(IActorRef replica, Entry entry)
    {
        replica.Tell(new WriteReplica(entry), TestActor);
        return ExpectMsg<ReplicaReply>();
    }

    internal Entry? Read(IActorRef replica)
    {
        replica.Tell(new ReadReplica(Key), TestActor);
        return ExpectMsg<Held>().Entry;
    }
}
