using ArchUnitNET.xUnit;
using static ArchUnitNET.Fluent.ArchRuleDefinition;

namespace Style.Tests.Dependencies;

/// <summary>Cores are values that a table can test. Each is named by its file; a name without a file fails.</summary>
public sealed class CoreTests
{
    private const string Impure =
        @"^(Akka|Npgsql|RocksDbSharp|Microsoft\.(Data|Extensions)|"
        + @"System\.(IO(?!\.Hashing)|Net|Threading|TimeProvider))\b";

    public static TheoryData<string> Cores =>
    [
        "BoundedPlacement", "Entry", "HashRing", "Key", "LatencyEstimate", "PreferenceList", "Quorum", "ReadQuorum",
        "ReplicaHealth", "ReplicaState", "RingState", "Version", "VirtualNodes", "WriteQuorum", "XxHash64",
        "MoveGuards", "MoveNotes", "MovePlan", "WatermarkRules", "ExchangeRules", "DigestMerge", "TransferRules",
        "Horizon", "RingCopies", "JoinRules", "RingConsent", "RingHeader", "RingLineage",
        "RingMove", "FormerQuorums", "TransferTally", "SchedulerPlacement", "LossRules", "Pace", "StopRules",
        "FolderHistory", "Lineage", "ReplicaRules", "ShownVersions", "PromisedBallots", "Acceptors", "Attempt",
        "BallotQuorum", "BallotPause", "RestoreRules", "BackupShare", "KeptExpiry", "Narrowing", "TreeParts",
        "BackupWatermarks", "KnownDeletions", "SnapshotRules", "SnapshotVote",
        "StartChecks", "StartFacts", "Verdict",
        "SwitchRules", "RingLayout", "RingZones", "RingShares", "NodeZones", "CountedZone",
        "ZoneFounding", "FoundingRules", "PreferenceLists", "ZoneChecks", "ZoneNotes", "ZoneOverview",
        "ProbeHistory", "RingVerdict", "MemberHealth", "FaultKind", "HealthReasons", "TombstoneCensus",
        "BackgroundHistory",
        "OutcomeRules", "OutcomeWindow", "FailureHistory", "AbsenceHistory", "PeerHistory", "CoordinatorHistory",
        "Withdrawal", "Sightings", "Observations",
        "ReadWindow", "PrefixPage", "TransferPolling", "HintTurns", "StorageSizes",
        "ProbeSchedule", "ProbeEcho", "CommitReports", "Rivalries", "RecentKeys", "ForwardRules", "Arrivals",
        "JournalRules", "WriteGroups", "GossipRules", "PlainRead", "OwnLatency", "CommitSerials",
        "PlainWrite", "ConditionalWrite", "BallotSeries", "Ballot", "Observation", "Counter", "Sums", "Precheck",
        "Claim", "SnapshotChoice", "SnapshotManifest", "SnapshotPart", "SnapshotRetention", "RecentRefusals",
        "SpaceSaving", "Ranking", "TopReport", "WindowSize", "TimeKeeper", "Holdover", "TimeFloor",
        "StepCheck", "StoreWaits", "SlowReport", "ClientShares",
        "ChangeLog", "ChangeFilter", "ChangeFeed", "ChangeFeeds", "WatchSources", "DirtyKey", "DirtyKeys", "Watch",
        "LongPoll", "PrefixStream", "ListingBackfill", "LogBackfill", "ResumeToken", "WatchTable", "CallQueue",
        "WatchSource", "Backfill", "ClientCopy", "ReadCredit", "ExpiryScan", "KeyShares", "PageQuota", "BlobUsage",
        "FolderRule", "PageDraft", "MergeSource", "RangeMerge", "PageWait", "ResolvedIntents", "Intent", "HiddenKeys",
        "SegmentIndex", "SegmentScan", "SegmentSizes", "RecordFormat",
    ];

    [Theory]
    [MemberData(nameof(Cores))]
    public void A_core_uses_no_actors_storage_network_threads_or_time(string file) => AssertFreeOf(file, Impure);

    [Fact]
    public void The_rules_of_transactions_are_cores_that_await_their_host() =>
        Types().That().Are(Product.TypesUnder("src/KvNode/Transactions/Rules/"))
            .Should().NotDependOnAnyTypesThat()
            .HaveFullNameMatching(Impure.Replace("Threading", @"Threading(?!\.Tasks)", StringComparison.Ordinal))
            .Check(Product.Architecture);

    [Theory]
    [InlineData("CeilingFile")]
    [InlineData("HybridClock")]
    public void The_clock_uses_no_actors(string file) => AssertFreeOf(file, @"^Akka\.");

    private static void AssertFreeOf(string file, string pattern) =>
        Types().That().Are(Product.TypesInFile(file))
            .Should().NotDependOnAnyTypesThat().HaveFullNameMatching(pattern)
            .Check(Product.Architecture);
}
