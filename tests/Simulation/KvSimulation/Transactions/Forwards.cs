namespace KvSimulation.Transactions;

/// <summary>What a client learns of the forwarding of its transaction.</summary>
internal static class Forwards
{
    /// <param name="reason">Of a failure.</param>
    /// <returns>The node that it was forwarded to; null if the failure names none.</returns>
    public static int? TargetIn(string? reason, Cluster cluster) => cluster.Machines.FirstOrDefault(
        machine => reason?.Contains($"forwarded to {machine.Address}", StringComparison.Ordinal) == true)?.Number;
}
