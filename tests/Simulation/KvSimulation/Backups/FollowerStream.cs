using KvHistory;
using KvSimulation.Clients;
using KvSimulation.Invariants;
using KvSimulation.Plans;
using KvSimulation.Transactions;

namespace KvSimulation.Backups;

/// <summary>One connection of a <see cref="Follower"/>. It reads no events while it lists a cut's images.</summary>
internal sealed class FollowerStream(
    SimulationWorld world, Cluster cluster, Machine machine, Follower follower, WatchRequest request)
    : WatchConnection(world, cluster, machine, request)
{
    private readonly PlannedSave _save = follower.Planned.Backup!;
    private bool _isResuming = follower.Archive.Position is not null;

    /// <summary>The view of the last cut, until the follower has closed it.</summary>
    private Version? _view;

    protected override object Client => follower;

    protected override void Take(ClientReply reply)
    {
        if (reply is WatchEvents events)
        {
            TakeFrom(0, events);
            return;
        }

        if (reply is not (NotEnoughReplicas or Unavailable))
            throw new InvalidOperationException($"{reply} is no answer to a watch");
        Cluster.Memory.Count(Request, reply);
        End("refused");
    }

    protected override void Fail(string reason) => follower.Reconnect();

    private void TakeFrom(int index, WatchEvents batch)
    {
        for (; index < batch.Events.Count && !IsClosed; index++)
        {
            follower.Archive.Note(Clocks(Start));
            if (batch.Events[index] is WatchSynced synced)
            {
                Sync(synced, () => CloseView(() => TakeFrom(index + 1, batch)));
                return;
            }

            Store(batch.Events[index]);
        }

        ReadOn(batch, follower.Planned.Pause);
    }

    private void Store(WatchEvent next)
    {
        switch (next)
        {
            case WatchPut put:
                follower.Archive.Change(put.Entry.Key, put.Entry);
                break;
            case WatchDelete delete:
                follower.Archive.Change(delete.Key, null);
                break;
            default:
                Cluster.Reached.Add("backup: reset", follower.Archive.Snapshot is null ? 0 : 1);
                follower.Reset();
                _isResuming = false;
                break;
        }
    }

    private void Sync(WatchSynced synced, Action then)
    {
        Cluster.Reached.Add("backup: resumed", _isResuming ? 1 : 0);
        _isResuming = false;
        follower.Archive.Position = synced.Token;
        follower.SaveIfDue();
        _view = synced.Cut?.View ?? _view;
        if (synced.Cut is not { } cut)
        {
            then();
            return;
        }

        // The stream cannot have opened a view before it began, whatever the clocks say.
        var completeUntil = new[] { Start, TrueTimeOf(cut.CompleteUntil) }.Max();
        var openedBy = World.Ticks;
        // The save may end during this pause, and have seen transactions that the view hides.
        World.After(follower.Planned.Pause, () => ListImages(cut, images =>
        {
            if (images is not null && !IsClosed)
                Record(images, completeUntil, openedBy, hasView: cut.View is not null);
            then();
        }));
    }

    /// <param name="done">Gets null if the cut makes no point.</param>
    private void ListImages(WatchCut cut, Action<List<Entry>?> done)
    {
        if (IsClosed || follower.Archive.Snapshot is null || Choose() is not { } node)
        {
            done(null);
        }
        else if (cut.View is { } view)
        {
            var (range, pages) = (_save.RangeOn(node.Number) with { PageSize = 2 }, new PageLedger());
            var open = new OpenRange(World, node, range, Cluster.Way, (outcome, _) =>
                done(outcome == RangeOutcome.Complete ? [.. pages.Told.SelectMany(told => told.Chunk.Entries)] : null))
            {
                Ended = (_, reply) => Cluster.Reached.Add("backup: view closed", reply is ViewClosed ? 1 : 0),
                Ledger = pages,
            };
            open.Begin(after => Api.Images(range, view, after));
        }
        else
        {
            Ask(Api.OpenView(_save.Prefix, _save.Timeout), reply =>
            {
                _view = (reply as ViewOpen)?.Id ?? _view;
                done(reply is ViewNotNeeded ? [] : null);
            });
        }
    }

    private void Record(List<Entry> images, TimeSpan completeUntil, long openedBy, bool hasView)
    {
        var archive = follower.Archive;
        var clocks = archive.Note(Clocks(completeUntil));
        var items = archive.Restore(images, clocks);
        Cluster.Reached.Add("backup: point " + (!hasView ? "without a view"
            : items.SequenceEqual(archive.Restore([], clocks)) ? "without corrections"
            : "with corrections"));
        var range = _save.RangeOn(Machine.Number);
        follower.Record(OpenSave.ReadOf(range, completeUntil.Ticks, World.Ticks, clocks, items), openedBy);
    }

    /// <summary>If it fails, the next <c>synced</c> tries again. A follower that is killed closes nothing.</summary>
    private void CloseView(Action then)
    {
        if (IsClosed || _view is not { } view)
        {
            then();
            return;
        }

        Ask(Api.CloseView(view, _save.Timeout), reply =>
        {
            _view = reply is ViewClosed ? null : _view;
            then();
        });
    }

    private void Ask(ApiRequest sent, Action<ClientReply?> then)
    {
        if (Choose() is { } node)
            new OpenRequest(World, Cluster, node, then).Ask(sent, _save.Timeout + Grace);
        else
            then(null);
    }

    private Machine? Choose() => Cluster.Choose(_save with { Node = follower.Planned.Node }, usesDefaults: true);
}
