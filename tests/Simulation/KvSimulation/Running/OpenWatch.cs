using System.Text;
using KvHistory;
using KvSimulation.Clients;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>One connection of a <see cref="Watcher"/>: a long poll, or a stream.</summary>
internal sealed class OpenWatch(
    SimulationWorld world, Cluster cluster, Machine machine, Watcher watcher, WatchRequest request)
    : WatchConnection(world, cluster, machine, request)
{
    private readonly PlannedWatch _planned = watcher.Planned;

    /// <summary>When the client asked for the events that held the last <c>synced</c>.</summary>
    private TimeSpan? _syncedAt;

    protected override object Client => watcher;

    protected override void Take(ClientReply reply)
    {
        switch (reply)
        {
            case WatchEvents events:
                foreach (var next in events.Events.TakeWhile(_ => !IsClosed))
                    Take(next);
                ReadOn(events, watcher.Planned.Pause);
                break;
            case Found or NotFound:
                watcher.Reconnect(hasFailed: false);
                var found = (reply as Found)?.Entry;
                Note(found is null ? "poll 404" : "poll 200", NoticeKind.Polled, Start, found: found);
                break;
            case Unchanged:
                watcher.Reconnect(hasFailed: false);
                Note("poll 304", NoticeKind.Unchanged, DueAt(World.Now));
                break;
            case NotEnoughReplicas or Unavailable:
                Cluster.Memory.Count(Request, reply);
                Cluster.WatchProgress.Ended(_planned, Machine, reply);
                End(reply is Unavailable ? "unavailable" : "no majority");
                break;
            default:
                throw new InvalidOperationException($"{reply} is no answer to a watch");
        }
    }

    protected override void Fail(string reason)
    {
        Cluster.Reached.Add($"watch ended: {reason}");
        watcher.Reconnect(hasFailed: true);
    }

    private void Take(WatchEvent next)
    {
        switch (next)
        {
            case WatchReset:
                var cause = _syncedAt is not null ? "midway" : watcher.Token is null ? "without a token" : "on resume";
                if (_syncedAt is not null)
                    Cluster.WatchProgress.Reset(_planned, Machine);
                else
                    NoteResume(isReset: true);
                watcher.Token = null;
                Note($"reset {cause}", NoticeKind.Reset, Start);
                break;
            case WatchPut put:
                Note("put", NoticeKind.Change, Start, put.Entry.Key, put.Entry);
                break;
            case WatchDelete delete:
                Note(delete.IsExpiry ? "expiry" : "delete", NoticeKind.Change, Start, delete.Key);
                break;
            case WatchSynced synced:
                if (_syncedAt is null)
                    NoteResume(isReset: false);
                if (Machine.Node?.Replication.Ring.IsMoving == true)
                    Cluster.Reached.Add("watch: synced during a move");
                Cluster.WatchProgress.Synced(_planned, Machine, Start);
                var since = DueAt(_syncedAt ?? Start);
                (watcher.Token, _syncedAt) = ((synced.Token, Machine.Number, AskedAt), AskedAt);
                var reached = watcher.Planned.Pause > TimeSpan.Zero ? "slow reader synced" : "synced";
                Note(reached, NoticeKind.Synced, since, claimed: TrueTimeOf(synced.At));
                break;
        }
    }

    private void NoteResume(bool isReset)
    {
        if (watcher.Token is not { } token)
            return;
        Cluster.WatchProgress.Resumed(_planned, Machine, token.At, isReset);
        if (!isReset)
            Cluster.Reached.Add(token.Node == Machine.Number ? "watch: resumed" : "watch: resumed elsewhere");
    }

    /// <summary>
    /// Up to when a watch that was open at this time has heard of all writes, since it would else have ended for lack
    /// of a majority. Whole seconds keep the number of reads small for the checkers.
    /// </summary>
    private TimeSpan DueAt(TimeSpan time)
    {
        // A long poll's wait may end while it is still reading.
        var isReadLonger = Request is WatchKey && Machine.Deadline > Request.Timeout + Grace;
        var lag = (isReadLonger ? Machine.Deadline : Request.Timeout) + Grace;
        var due = TimeSpan.FromSeconds(Math.Floor((time - lag).TotalSeconds));
        return due > Start && due > Process.GoesOnSince ? due : Start;
    }

    /// <param name="claimed">The node itself says that the notice reflects all writes before this time.</param>
    private void Note(
        string reached, NoticeKind kind, TimeSpan since, Key? key = null, Entry? found = null, TimeSpan? claimed = null)
    {
        Cluster.Reached.Add($"watch: {reached}{(since > Start ? " past the timeout" : "")}");
        if (claimed > since)
        {
            Cluster.Reached.Add("watch: judged by its own time");
            since = claimed.Value;
        }

        if (key is { IsHidden: true })
            Cluster.Answers.Object($"{watcher} was told of {key}");
        watcher.Take(new WatchNotice
        {
            Client = watcher.Planned.Client,
            Node = Machine.Number,
            Kind = kind,
            Key = key is { } changed ? Encoding.ASCII.GetString(changed.Utf8.Span) : watcher.Planned.Key,
            Since = since.Ticks,
            At = World.Ticks,
            Clocks = Clocks(since),
            Item = found is null ? null : ClientCalls.ItemOf(found),
        });
    }
}
