using KvHttp.Front;
using KvNode.Access;
using KvNode.Admin;
using KvNode.Admin.Pbm;
using KvNode.Admin.Pbm.Palettes;
using KvNode.Ballots;
using KvNode.Clustering;
using KvNode.Clustering.Sharding;
using KvNode.Health;
using KvNode.Hints;
using KvNode.History;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Migration;
using KvNode.Peers;
using KvNode.Peers.Links;
using KvNode.Ranges;
using KvNode.Repair;
using KvNode.Repair.Moves;
using KvNode.Repair.Rounds;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Replica.Lookups;
using KvNode.Replica.Restamping;
using KvNode.Storage;
using KvNode.Storage.Buffered;
using KvNode.Storage.Postgres;
using KvNode.Storage.Scrub;
using KvNode.Storage.Segments;
using KvNode.Storage.Space;
using KvNode.Storage.Trees;
using KvNode.Transactions;
using KvNode.Watches;
using static KvNode.Lifecycle.OnFailure;

namespace KvNode.Hosting;

/// <summary>
/// The node's actors, and what follows when one throws. The actors of a request are not listed: they are stopped, and
/// their request fails by its deadline. Read <see cref="Supervisor"/> next.
/// </summary>
internal static class SupervisionTree
{
    public static IReadOnlyList<Part> Parts { get; } =
    [
        // Clients and operators.
        Part.Of<HttpFront>("front", RestartsSoon),
        Part.Of<WatchHub>("watches", RestartsSoon),
        Part.Of<Reporter>("reporter", RestartsSoon),
        Part.Of<HealthMonitor>("health", RestartsSoon, Part.Of<ReadProber>("read-prober", Escalates)),
        Part.Of<RemoteConnections>("connections", Restarts),
        Part.Of<AccessReloader>("access", Restarts),
        Part.Of<BackupWorker>("backup", Stops),
        Part.Of<ClusterTail>("cluster-tail", Stops),

        // Peers.
        Part.Of<ParcelRouter>("parcels", RestartsSoon),
        Part.Of<PeerLink>("link", RestartsSoon),
        Part.Of<PeerMonitor>("peers", RestartsSoon),
        Part.Of<RingGossiper>("ring", RestartsSoon),
        Part.Of<ClusterJoiner>("cluster", Restarts),

        // Entries. Writes in flight are recorded in the journal and in the replicas, and in no third place.
        Part.Of<Journal>(
            "journal", EndsNode,
            Part.Of<JournalLog>("journal-log", Stops),
            Part.Of<StateFlusher>("flusher", Restarts)),
        Part.Of<SqlJournal>("journal-plugin", EndsNode),
        Part.Of<SegmentJournal>("segments-plugin", EndsNode),
        Part.Of<JournalSyncer>("journal-syncer", RestartsSoon),
        Part.Of<Replicas>("replicas", RestartsSoon) with { IsFatal = Replicas.EndsWrites },
        Part.Of<RowFinder>("row-finder", RestartsSoon),
        Part.Of<RowLoader>("row-loader", RestartsSoon),
        Part.Of<PageServer>("ranges", RestartsSoon, Part.Of<RangeReader>("range-reader", RestartsSoon)),
        Part.Of<Rechecker>("rechecker", RestartsSoon),
        Part.Of<PromiseCloser>("promise-closer", RestartsSoon),
        Part.Of<Finisher>("finisher", Restarts),
        Part.Of<Sweeper>("sweeper", Restarts),
        Part.Of<ExpiryReporter>("expiries", Restarts),
        Part.Of<Scrubber>("scrubber", Restarts),
        Part.Of<IndexBuilder>("index-builder", Restarts),
        Part.Of<SpaceMonitor>("space", Restarts),
        Part.Of<FolderMonitor>("folder", RestartsSoon),
        Part.Of<PostgresMonitor>("postgres", Restarts),
        Part.Of<HistoryRecorder>("history", Restarts),
        Part.Of<CancelOnStop>("stop-signal", EndsNode),

        // Repairs.
        Part.Of<HandoffManager>(
            "hints", Restarts,
            Part.Of<HintStore>("hint-store", Escalates),
            Part.Of<HintDelivery>("hint-delivery", Escalates)),
        Part.Of<TreeServer>("trees", RestartsSoon),
        Part.Of<Repairer>("repairer", Restarts),
        Part.Of<Surveyor>("surveyor", Restarts),
        Part.Of<Mover>("mover", Restarts),
        Part.Of<TombstoneCollector>("tombstones", Restarts),
        Part.Of<SchedulerHost>("schedulers", Restarts, Part.Of<RepairScheduler>("scheduler", Restarts)),

        // The start.
        Part.Of<RingInquiry>("ring-inquiry", EndsNode),
        Part.Of<Format2Journal>("migration", EndsNode),
        Part.Of<ProvisionalRestamper>("restamper", EndsNode),
        Part.Of<FirstContact>("first-contact", RestartsSoon),
        Part.Of<CatchUp>("catch-up", Stops),
    ];
}
