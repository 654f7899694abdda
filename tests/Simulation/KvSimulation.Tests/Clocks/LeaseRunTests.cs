using KvHistory;
using KvSimulation.Leases;

namespace KvSimulation.Tests.Clocks;

/// <summary>Leases and deadlines beside nodes that are paused and suspended.</summary>
public sealed class LeaseRunTests
{
    [SimulatedFact]
    public void A_ring_of_one_keeps_its_promises() => AssertKept(new LeasePlan(seed: 3, nodes: 1));

    [SimulatedFact]
    public void A_ring_of_three_keeps_its_promises() => AssertKept(new LeasePlan(seed: 2, nodes: 3));

    private static void AssertKept(LeasePlan plan)
    {
        var run = LeaseRun.Of(plan);

        Assert.Empty(run.Objections);
        Assert.Contains(plan.Interruptions, one => one is { StopsClocks: true, IsLong: true });
        Assert.True(run.Reached["leases: rival delayed by a jump"] > 0, $"no rival was delayed: {run.Reached}");
        var operations = run.History.Operations;
        Assert.Contains(operations, rival => rival is { IsConditionFailed: true, Version: not null });
        Assert.Contains(operations, renewal => renewal is { Kind: OperationKind.Expire, IsAcknowledged: true });
        Assert.Contains(operations, late => late is { NotAfter: > 0, Status: 503 });
    }
}
