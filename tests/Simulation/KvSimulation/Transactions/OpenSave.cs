using KvHistory;
using KvHistory.Transactions;
using KvNode.Logging;
using KvSimulation.Clients;
using KvSimulation.Plans;

namespace KvSimulation.Transactions;

/// <summary>
/// A client saves a snapshot: it opens a view, lists through it on another node, and closes it. If the ring needs no
/// view, the client lists without one, asks again, and starts over if it gets one now.
/// </summary>
/// <param name="done">Called exactly once, later, with the lines for the history.</param>
internal sealed class OpenSave(
    SimulationWorld world, Cluster cluster, PlannedSave planned, Action<IReadOnlyList<HistoryEntry>> done)
{
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private TimeSpan _start;
    private long _openedAt;
    private Version? _view;

    public void Begin()
    {
        if (planned.AwaitsPivotFor is { } patience)
            cluster.Cues.Await(nameof(RarePath.PivotBegun), patience, OpenAtPivot, missed: () => Open(listed: null));
        else
            Open(listed: null);
    }

    /// <summary>A complete listing between two times, in ticks.</summary>
    public static RangeRead ReadOf(
        PlannedRange range, long start, long end, ClockReadings clocks, IReadOnlyList<RangeItem> items) =>
        new()
        {
            Client = range.Client,
            Node = range.Node,
            IsCluster = true,
            FirstKey = range.FirstKey,
            EndKey = range.EndKey,
            Outcome = RangeOutcome.Complete,
            Start = start,
            End = end,
            Clocks = clocks,
            Items = items,
        };

    private bool OpenAtPivot(Cue pivot)
    {
        // Not within the turn of the transaction's node.
        world.After(TimeSpan.Zero, () => Open(listed: null));
        return true;
    }

    /// <param name="listed">What it has listed without a view; null = nothing yet.</param>
    private void Open(RangeRead? listed)
    {
        var askedAt = world.Now;
        Ask(Api.OpenView(planned.Prefix, planned.Timeout), reply =>
        {
            if (reply is ViewNotNeeded && listed is not null)
            {
                Complete(listed, "without a view");
            }
            else if (reply is ViewOpen or ViewNotNeeded)
            {
                cluster.Reached.Add("snapshot: started over", listed is null ? 0 : 1);
                (_start, _openedAt, _view) = (askedAt, world.Ticks, (reply as ViewOpen)?.Id);
                Disturb();
                world.After(planned.Pause, List);
            }
            else
            {
                GiveUp(reply);
            }
        });
    }

    /// <summary>Renews the view beside the listing, or closes it too early.</summary>
    private void Disturb()
    {
        if (_view is not { } view)
            return;
        if (planned.ClosedAfter is { } delay)
            world.After(delay, () => Ask(Api.CloseView(view, planned.Timeout), _ => { }));
        if (planned.Number % 3 == 0)
            Ask(Api.RenewView(view, planned.Timeout), _ => { });
    }

    private void List()
    {
        if (cluster.Choose(planned with { Node = planned.Node + 1 }, usesDefaults: true) is not { } machine)
        {
            Close(() => GiveUp(null));
            return;
        }

        var range = planned.RangeOn(machine.Number);
        var (clocks, refusal) = (cluster.Expiry.ObserveReads(machine), (ClientReply?)null);
        var open = new OpenRange(world, machine, range, cluster.Way, (outcome, items) => Listed(
            outcome == RangeOutcome.Complete ? ReadOf(range, _start.Ticks, world.Ticks, clocks(_start), items) : null,
            refusal))
        {
            Ended = (_, reply) => refusal = reply,
            Ledger = cluster.Ledger.Pages,
            Pause = planned.Pause,
        };
        // Older clients send only the view.
        open.Begin(after => Api.Scan(range, waitsForAll: _view is null || planned.Number % 2 == 0, _view, after));
    }

    /// <param name="listed">Null = the listing has broken off.</param>
    private void Listed(RangeRead? listed, ClientReply? refusal)
    {
        if (listed is null)
        {
            Close(() => GiveUp(refusal));
        }
        else if (_view is null)
        {
            Open(listed);
        }
        else
        {
            var hasImages = DurableRows.All(cluster)
                .Any(row => HeldEntry.IsImage(row.Entry) && HiddenKeys.ViewOf(row.Entry.Key) == _view);
            Close(() => Complete(listed, hasImages ? "with images" : "without images"));
        }
    }

    private void Close(Action then)
    {
        if (_view is { } view)
            Ask(Api.CloseView(view, planned.Timeout), _ => then());
        else
            then();
    }

    /// <summary>A snapshot also keeps the promises of any range.</summary>
    private void Complete(RangeRead listed, string how)
    {
        cluster.Reached.Add($"snapshot: {how}");
        var call = CallProjections.CallOf(listed, TransactionKeys.Under(planned.Prefix));
        done([listed, call with { Kind = CallKind.Snapshot, OpenedAt = _openedAt }]);
    }

    private void GiveUp(ClientReply? refusal)
    {
        cluster.Reached.Add("snapshot: " + refusal switch
        {
            ViewVetoed => "view vetoed",
            ViewClosed => "view closed",
            _ => "failed",
        });
        if (planned.MustSucceed || refusal is OutsideView or ViewForbidden)
            cluster.Answers.Object($"no progress: {planned}: {refusal}");
        done([new Event(world.Ticks, $"c{planned.Client} gives up its save: {refusal}")]);
    }

    private void Ask(ApiRequest request, Action<ClientReply?> then)
    {
        if (cluster.Choose(planned, usesDefaults: true) is { } machine)
            new OpenRequest(world, cluster, machine, then).Ask(request, planned.Timeout + Grace);
        else
            world.After(cluster.Way(), () => then(null));
    }
}
