using KvNode.Logging;

namespace KvSimulation.Running;

/// <summary>Counts the <see cref="RarePaths"/> that the nodes of a run take, and passes them on as cues.</summary>
internal static class RarePathTally
{
    private static readonly Dictionary<RarePath, string> Kinds = new()
    {
        [RarePath.VersionReplaced] = "replaced",
        [RarePath.LeadingAttemptApplied] = "leading attempt applied",
        [RarePath.PivotBegun] = "transaction: pivot",
        [RarePath.ViewOpenedDuringPivot] = "transaction: view opened during a pivot",
        [RarePath.ForwardDeclined] = "transaction: forward declined",
        [RarePath.ForwardLate] = "transaction: forward late",
        [RarePath.ForwardRepeated] = "transaction: forward repeated",
        [RarePath.StepQueued] = "transaction: step queued",
        [RarePath.TransactionPrepared] = "transaction: prepared early",
        [RarePath.TransactionPrepareLapsed] = "transaction: early prepare lapsed",
        [RarePath.StateFull] = "refusal: state full",
        [RarePath.OverwrittenInGroup] = "overwritten in its group",
        [RarePath.WriteDeferred] = "no memory: write deferred",
        [RarePath.AnswerWithoutMemory] = "no memory: replica's answer",
        [RarePath.BallotEvicted] = "evicted: promised ballot",
        [RarePath.ShownVersionEvicted] = "evicted: shown version",
    };

    /// <summary>The observer belongs to the process, so call <see cref="End"/> when the run is over.</summary>
    public static void Begin(Cluster cluster) => RarePaths.Observer = path =>
    {
        cluster.Reached.Add(Kinds.GetValueOrDefault(path) ?? $"passed: {path}");
        cluster.Refusals.Observe(path);
        Cues.Pass($"{path}");
    };

    public static void End() => RarePaths.Observer = null;
}
