using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Health;
using KvNode.Telemetry;

namespace KvNode.Admin.Moves;

/// <summary>Tells the operator what a change of the ring does, and what they may not expect of it.</summary>
/// <param name="cluster">From just before the change.</param>
/// <param name="defaultFrom">This node's, for a ring that does not hold the number of copies; null = all.</param>
internal sealed class MoveNotes(RingState before, RingState after, ClusterReport cluster, int? defaultFrom)
{
    private const string Setting = "kv.replication.default-from";

    private readonly RingVerdict _health = RingVerdict.Of(cluster);

    private int Copies => after.Header.Copies?.Wanted ?? defaultFrom ?? RingCopies.All;

    /// <param name="named">The nodes that the command names.</param>
    public IEnumerable<string> Effects(IEnumerable<string> named) => named
        .Union(before.Present.Select(node => node.Address).Where(HasChanged))
        .Select(address => $"{address} {EffectOn(address)}")
        .Concat(before.Present.Select(node => EffectOnZone(node.Address)).OfType<string>())
        .Concat(before.Header.Copies is { Wanted: var had } && had != Copies
            ? [$"Copies of each key: {RingCopies.TextOf(had)} -> {RingCopies.TextOf(Copies)}"]
            : []);

    /// <param name="joiners">The report of each node that is to join; null if it does not answer.</param>
    public IEnumerable<string> Warnings(IReadOnlyDictionary<string, NodeReport?> joiners) => joiners
        .SelectMany(joiner => new[] { OnEntry(joiner.Key, joiner.Value), OnSetting(joiner.Value) })
        .Concat(cluster.Members.Where(member => !joiners.ContainsKey(member.Address)).Select(OnObstacle))
        .Append(OnCopies()).Append(OnFewerCopies()).OfType<string>();

    /// <summary>The advice for a ring of this size that keeps every key on every node; null for a small one.</summary>
    public static string? OnKeepingAll(int nodes) => nodes > RingCopies.Usual
        ? $"{Setting} = all makes the ring keep {nodes} copies of each key, so more nodes add no capacity. "
            + $"To spread the keys, run 'pbm kv copies {RingCopies.Usual}' and change that setting to match"
        : null;

    private bool HasChanged(string address) => MemberStates.Of(before, address) != MemberStates.Of(after, address);

    private string EffectOn(string address) => after.Find(address) switch
    {
        null or { IsDead: true } => "is declared dead. Do not start it again with its data folder",
        { Status: RingStatus.Joining, IsWanted: true } => "is joining the ring",
        { Status: RingStatus.Joining } => "will not join",
        { IsWanted: false } => "is leaving the ring. Keep it running until the move has finished",
        _ => HasChanged(address) ? "stays in the ring" : "is already a member",
    };

    private string? EffectOnZone(string address)
    {
        var (had, has) = (RingZones.WantedOf(before, address), RingZones.WantedOf(after, address));
        return had != has && after.Find(address) is { IsWanted: true }
            ? $"Zone of {address}: {had ?? "none"} -> {has ?? "none"}"
            : null;
    }

    private string? OnEntry(string address, NodeReport? report) => report switch
    {
        null => $"{address} does not answer yet, and the move waits for it. Start it, or if that is not its "
            + "host:remote-port, run 'pbm kv cancel'",
        _ when report.RingId == cluster.Ring.Id => null,
        { Peers.Count: 0, Storage.Entries: 0 } => null,
        _ => $"{address} has data or peers of another ring, and the move waits for it. To bring it over with its "
            + $"data, restart it with --join {cluster.Node}",
    };

    private string? OnSetting(NodeReport? report)
    {
        if (report is null || (report.DefaultFrom ?? RingCopies.All) == Copies)
            return null;
        var difference = $"{report.Address} has {Setting} = {RingCopies.TextOf(report.DefaultFrom ?? RingCopies.All)}";
        return after.Header.Copies is null
            ? $"{difference}, this node has {RingCopies.TextOf(Copies)}. The move waits until that node restarts with "
                + "the same value"
            : $"{difference}, but the ring's value applies: {RingCopies.TextOf(Copies)}";
    }

    private string? OnObstacle(MemberReport member)
    {
        var takesPart = MovePlan.IsPending(after)
            && after.Find(member.Address) is { IsWanted: true } or { IsDead: false, Status: > RingStatus.Joining };
        return !takesPart ? null
            : !member.IsReachable ? $"{member.Address} does not answer, and the move waits until it is back or removed"
            : _health.Describe(member.Address, NodeFaults.CannotRead | NodeFaults.CannotWrite) is { } fault
                ? $"{fault}, and the move waits until it is fixed or removed"
            : null;
    }

    private string? OnCopies()
    {
        var had = before.Present.Count(node => node.IsWanted);
        var nodes = after.Present.Count(node => node.IsWanted);
        if (Copies != RingCopies.All)
        {
            return nodes < before.Members.Length && nodes < Copies
                ? $"fewer nodes remain ({nodes}) than {Setting} = {Copies}, so each key has fewer copies"
                : null;
        }

        return nodes > Math.Max(had, before.Members.Length) ? OnKeepingAll(nodes) : null;
    }

    private string? OnFewerCopies() => Copies < before.Header.Copies?.Wanted && Copies < RingCopies.Usual
        ? $"with fewer than {RingCopies.Usual} copies, requests fail while any of a key's replicas is down"
            + (Copies == 1 ? ", and a lost disk loses its keys" : "")
        : null;
}
