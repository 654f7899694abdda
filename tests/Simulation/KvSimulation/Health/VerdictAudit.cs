using KvHistory;
using KvMessages.Admin;
using KvNode.Health;
using KvSimulation.Plans;

namespace KvSimulation.Health;

/// <summary>
/// Compares the verdicts of all running nodes with the <see cref="ClientRecord"/>, throughout a run of the
/// <see cref="HealthProfile"/>. It knows when the faults begin and end, but not what they are.
/// </summary>
internal sealed class VerdictAudit(SimulationWorld world, Cluster cluster, Plan plan, History history)
{
    /// <summary>Reports are rare, since their messages could reveal a fault that the requests must.</summary>
    private const int LooksPerReport = 7;

    private static readonly TimeSpan Window = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);

    private readonly TimeSpan _began = world.Now;
    private readonly List<PlannedFault> _faults = [.. plan.Faults];
    private readonly HashSet<string> _reached = [];
    private ReadErrorAudit? _readErrors;
    private int _looks;

    private TimeSpan Elapsed => world.Now - _began;

    /// <summary>Whether the ring has had its time to recover from the faults so far, if there were any.</summary>
    private bool MustBeHealthy =>
        _faults.TrueForAll(fault => Elapsed < fault.At || Elapsed >= fault.At + fault.For + HealthProfile.Recovery);

    /// <summary>Call it when the load begins.</summary>
    public void Begin() => world.After(cluster.Latencies.Recovery, Look);

    private void Look()
    {
        if (Elapsed >= plan.Options.Length)
        {
            CountFailedBehaviours();
            return;
        }

        world.After(LookInterval, Look);
        var running = cluster.Machines.Where(Abilities.Runs).ToList();
        JudgeReadiness(running);
        (_readErrors ??= new ReadErrorAudit(world, cluster, plan.Options.Copies, Count)).Look();
        var failing = FindFailing();
        if (running.Count == 0 || (failing is null && !MustBeHealthy))
            return;
        foreach (var machine in running)
        {
            // A restart takes a node's memory of its own failures. Its peers and its report must still show them.
            var hasForgotten = failing?.Node == machine.Number && machine.ServesSince > world.Now - Window;
            var local = LocalVerdict.Of(machine.Node!.Replication).Report();
            Judge("local verdict", machine, local, hasForgotten ? null : failing);
        }

        if (++_looks % LooksPerReport == 0)
            AskForReport(running[_looks / LooksPerReport % running.Count]);
    }

    private ClientRecord? FindFailing() => Elapsed < Window
        ? null
        : ClientRecord.Since(world.Now - Window, history).FirstOrDefault(record => record.HasMostlyFailed);

    private void AskForReport(Machine asked) => Inquiry.ReportOf(asked).ContinueWith(
        call =>
        {
            if (call.Result?.Health is { } health && Elapsed < plan.Options.Length)
                Judge("report", asked, health, FindFailing());
        },
        CancellationToken.None,
        TaskContinuationOptions.ExecuteSynchronously,
        TaskScheduler.Default);

    private void Judge(string source, Machine asked, HealthReport health, ClientRecord? failing)
    {
        var isHealthy = health.Status == RingVerdict.Healthy;
        var codes = health.Reasons.Select(reason => reason.Code).ToList();
        var verdict = $"the {source} of n{asked.Number} is {health.Status}";
        if (failing is not null)
        {
            Count($"{source} after requests mostly failed");
            if (codes is [var only])
                Count($"failures shown only by {only}");
            if (isHealthy)
                Object($"the requests through n{failing.Node} have mostly failed for half a minute, but {verdict}");
        }

        if (!MustBeHealthy)
            return;
        if (Elapsed > Window)
            Count(_faults.Count == 0 ? $"{source} of a sound ring" : $"{source} a minute after the faults");
        if (!isHealthy)
            Object($"there was no fault in the last minute, but {verdict}: {string.Join(", ", codes)}");
    }

    private void JudgeReadiness(IEnumerable<Machine> running)
    {
        foreach (var machine in running)
        {
            var status = machine.Node!.Status;
            if (MustBeHealthy && (!status.IsReady || status.IsWithdrawn))
                Object($"there was no fault in the last minute, but n{machine.Number} is not ready");
            if (!status.IsWithdrawn)
                continue;
            Count("node left the load balancer");
            if (ClientRecord.Since(_began, history).Any(one => one.Node == machine.Number && one.HasNeverFailed))
                Object($"n{machine.Number} has left the load balancer, although no ordinary request failed there");
        }
    }

    private void CountFailedBehaviours()
    {
        var ring = _faults.Count == 0 ? "sound" : "faulty";
        foreach (var failed in history.Operations.Where(request => !request.IsDecided))
            Count($"{SteadyLoadPlanner.BehaviourOf(failed.Key)} request failed on a {ring} ring");
    }

    private void Object(string objection) => cluster.HealthWatch.Object(objection);

    /// <summary>Once in a run, so that the sums count seeds.</summary>
    private void Count(string kind) => cluster.Reached.Add($"verdict: {kind}", _reached.Add(kind) ? 1 : 0);
}
