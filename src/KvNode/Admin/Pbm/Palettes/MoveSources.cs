using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Repair;
using KvNode.Repair.Exchange;
using KvNode.Repair.Moves;
using KvNode.Repair.Rounds;
using KvNode.Requests;
using KvNode.Restore;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>
/// The calls into the node that the commands about members, moves and refills make. Failures are
/// <see cref="CommandFailedException"/>s.
/// </summary>
internal sealed class MoveSources(
    NodeContext node, Replication replication, RepairStartup repair, IActorRef gossiper, AdminSettings settings)
{
    public HashRing Ring => replication.Ring;

    public RingMember Self => replication.Peers.Self.Member;

    public TimeProvider Time => node.Time;

    public ReplicationSettings ReplicationSettings => replication.Settings;

    public RepairSettings RepairSettings => repair.Context.Settings;

    public RingRestore Restore => repair.Context.Restore;

    /// <summary>A node that moves data is busy, so it gets as long as in a repair.</summary>
    private TimeSpan AnswerTimeout => settings.ReportTimeout + RepairSettings.Timeout;

    /// <summary>A report that does not come from the cache.</summary>
    public Task<ClusterReport> DescribeAsync(CancellationToken end) => DescribeAsync(isBrief: false, end);

    /// <summary>Likewise, without the peers that are up.</summary>
    public Task<ClusterReport> DescribeBrieflyAsync(CancellationToken end) => DescribeAsync(isBrief: true, end);

    /// <summary>The reports of those of the nodes that are no members; null for each that does not answer.</summary>
    public async Task<Dictionary<string, NodeReport?>> ProbeAsync(string[] nodes, CancellationToken end)
    {
        var limit = settings.ReportTimeout + node.Remoting.LongestDial;
        var asked = nodes.Where(address => Ring.Find(address) is null).Select(async address =>
            (address, await AskAsync<NodeReport>(address, DescribeNode.Instance, limit, end)));
        return (await Task.WhenAll(asked)).ToDictionary();
    }

    /// <summary>Fetches the tree roots of all partitions on all nodes. Its requests have their own timeout.</summary>
    public async Task<TreeRoots> SurveyAsync(CancellationToken end) =>
        (await repair.Surveys.Ask<Surveyor.Taken>(new Surveyor.Take(), Timeout.InfiniteTimeSpan, end)).Roots;

    /// <summary>The damaged rows whose entries no node has. Its requests have their own timeout.</summary>
    public async Task<IReadOnlyList<DamagedRow>> FindLostRowsAsync(
        TreeRoots survey, bool givesUp, CancellationToken end)
    {
        var found = await repair.Surveys.Ask<Surveyor.FoundRows>(
            new Surveyor.FindLostRows(survey, givesUp), Timeout.InfiniteTimeSpan, end);
        return found.Fault is null
            ? found.Rows
            : throw new CommandFailedException(
                $"a request about the damaged rows has failed: {found.Fault}. Run the command again");
    }

    /// <param name="copies">The number of copies of each key, if the ring does not hold that number.</param>
    public MoveGuards GuardsOf(HashRing ring, ClusterReport cluster, int copies) =>
        new(ring, cluster, copies) { IsFounding = Founding.IsUnderWay(node.Status) };

    /// <summary>What a change would make of a state.</summary>
    public RingState Preview(RingState ring, RingChange change)
    {
        if (ring.Find(Self.Address) is not { IsDead: false } self)
            throw new CommandFailedException($"this node has left the ring; ask {ring.Members[0]} or another member");
        try
        {
            return change.ApplyTo(ring, self, replication.Now);
        }
        catch (InvalidOperationException refusal)
        {
            throw new CommandFailedException(refusal.Message);
        }
    }

    public async Task ChangeAsync(RingChange change, CancellationToken end)
    {
        try
        {
            await gossiper.Ask<RingChanged>(change, AnswerTimeout, end);
        }
        catch (AskTimeoutException)
        {
            throw new CommandFailedException(
                $"the ring was not saved within {Display.Duration(AnswerTimeout)}, but the change may still apply; "
                + "check 'pbm kv moves'");
        }
        catch (Exception e) when (e is InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            throw new CommandFailedException($"the ring was not changed: {e.Message}");
        }
    }

    /// <summary>Has no timeout, since the time depends on the data. Cancelling ends only the wait.</summary>
    public Task<RepairOutcome> RepairAsync(CancellationToken end) =>
        repair.Rounds.Ask<RepairOutcome>(new Repairer.Now(), Timeout.InfiniteTimeSpan, end);

    /// <summary>The time between two reports for a command that watches.</summary>
    public Task PauseAsync(CancellationToken end) =>
        Pause.For(new[] { settings.ShareReportFor, RepairSettings.LookInterval }.Max(), node).WaitAsync(end);

    private async Task<ClusterReport> DescribeAsync(bool isBrief, CancellationToken end) =>
        await AskAsync<ClusterReport>(Self.Address, new Reporter.DescribeAnew(isBrief), AnswerTimeout, end)
        ?? throw new CommandFailedException(
            $"no report within {Display.Duration(AnswerTimeout)}: the node is overloaded or stopping");

    private async Task<T?> AskAsync<T>(string address, object request, TimeSpan limit, CancellationToken end)
        where T : class
    {
        try
        {
            return await node.Remoting.Resolve(address, Reporter.Name).Ask<T>(request, limit, end);
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }
}
