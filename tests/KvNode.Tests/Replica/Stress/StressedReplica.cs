using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Event;
using KvMessages;
using KvNode.Clock;
using KvNode.Replica;
using KvNode.Storage;
using KvNode.Storage.Journals;
using KvNode.Storage.State;
using KvNode.Tests.Clock;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Stress;

/// <summary>A node's partitions, SQLite journal and state, with limits that are soon reached.</summary>
internal sealed class StressedReplica : IAsyncDisposable
{
    private static readonly StorageSettings Settings = Samples.Settings with
    {
        // About three small entries.
        EntryCache = 300,
        VersionCache = 300,
        // Three large values fill the journal's queue, and two make a flush due.
        MemtableSize = 12_000,
        AdmittedBytes = 0,
        RestartBackoffMin = TimeSpan.FromMilliseconds(1),
        RestartBackoffMax = TimeSpan.FromMilliseconds(1),
    };

    private readonly ActorSystem _system;

    /// <param name="journal">The path of the journal's file.</param>
    public StressedReplica(string journal, Findings findings)
    {
        JournalFile.Prepare(journal, isSynced: false);
        var config = ConfigurationFactory.ParseString(
            $$"""
            akka { loglevel = ERROR, stdout-loglevel = OFF, loggers = [] }
            akka.persistence.journal.sql {
              provider-name = SQLite.MS
              connection-string = {{ConfigLayers.Quote(JournalFile.ConnectionTo(journal))}}
            }
            """).WithFallback(TestConfig.Local);
        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(config));
        _system = ActorSystem.Create("stress", JournalSetup.AddTo(setup, config, isSynced: false, schema: null));
        JournalSetup.CloseWith(_system);
        _system.EventStream.Subscribe(new ErrorListener(_system.DeadLetters, findings), typeof(Error));
    }

    /// <param name="table">Is closed with this replica.</param>
    /// <returns>The actor of the replicas, and their state.</returns>
    public async Task<(IActorRef Replicas, IEntryState State)> StartAsync(IDirectTable table)
    {
        var node = TestNode.In(_system);
        var store = await ReplicaStartup.RecoverAsync(node, Settings, table, () => { }, Samples.Progress());
        var clock = new HybridClock(
            TimeProvider.System,
            new MemoryCeiling(),
            0,
            new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)));
        var replicas = Replicas.Props(clock, store, _ => default, new ReplicaMemory(store.Highest));
        return (_system.ActorOf(replicas), store.State);
    }

    public async ValueTask DisposeAsync() => await _system.Terminate();

    /// <summary>The journal's own check would otherwise hide a misordered write among ordinary refusals.</summary>
    private sealed class ErrorListener(IActorRef owner, Findings findings) : ReplyRef
    {
        protected override IActorRef Owner => owner;

        protected override void OnMessage(object message, IActorRef? sender)
        {
            if (message is not Error { Message: LogMessage line })
                return;
            if (line.Format == ReplicaEvents.WriteOutOfOrder)
                findings.Violate(line.ToString()!);
            else if (line.Format == ReplicaEvents.JournalFailed)
                findings.Count(Reached.JournalFailure);
        }
    }
}
