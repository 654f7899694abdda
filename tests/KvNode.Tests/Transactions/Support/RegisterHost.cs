using KvMessages;
using KvNode.Ballots;
using KvNode.Ranges;
using KvNode.Requests;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>
/// Gives each step of a <see cref="Procedure"/> its name. For the key <c>a</c> these are <c>read a</c>, <c>lock a</c>,
/// <c>settle a</c>, <c>write a</c> and <c>image a</c>. The others are <c>read slot</c>, <c>open slot</c> (which also
/// aborts), <c>commit</c>, <c>read views</c>, <c>write views</c>, <c>list keys</c>, <c>list images</c>, <c>veto</c>,
/// <c>list vetoes</c>, <c>pause</c>, and <c>scan</c> and <c>tombstone</c> for the node's own rows. An
/// <see cref="EarlyPrepare"/> is <c>prepare a</c> or <c>prepare slot</c>, and becomes one of the other steps once it
/// has its permit.
/// </summary>
internal sealed class RegisterHost(RegisterNode node, Procedure procedure) : IProcedureHost
{
    private readonly RegisterRing _ring = node.Ring;
    private readonly SlotPool _slots = node.Slots;

    public TimeSpan Now => _ring.Now;

    public IWriteClock Clock => _ring;

    public Quorum Quorum => RegisterRing.Majority;

    public bool UsesTransactions => _ring.UsesTransactions;

    public TimeSpan? Grace => _ring.Grace;

    public int SmallValue => MemoryBudget.SmallValue;

    public int SweepPage => NodeLimits.Default.SweepPage;

    public TimeSpan RoundTrip => TimeSpan.Zero;

    public Entry? LastViews => node.LastViews;

    public async Task<ClientReply> RunAsync(ClientRequest step) => step switch
    {
        RangeEntities range => await ListAsync(range),
        EarlyRequest early => await PrepareAsync(early.Prepare),
        _ => (ClientReply)await procedure.Queue(
            NameOf(step), () => HasMajority(step.Key) ? _ring.Apply(step) : Procedure.Failure(isUnknown: false)),
    };

    public async Task<ClientReply> ReadViewsAsync(TimeSpan timeout)
    {
        var reply = await RunAsync(new GetEntity(HiddenKeys.Views, Quorum, timeout));
        if (reply is Stored read)
            node.LastViews = read.Entry;
        return reply;
    }

    public Task<ClientReply?> RaiseLevelAsync(TimeSpan timeout)
    {
        _ring.UsesTransactions = _ring.LevelRefusal is null;
        return Task.FromResult(_ring.LevelRefusal);
    }

    public bool HasMajority(Key key) => !node.Misses(key);

    public async Task<ReplicaReply> AskOwnAsync(ReplicaRequest request) =>
        await procedure.Queue(request is ScanPage ? "scan" : "tombstone", () => _ring.Apply(request)) as ReplicaReply
            ?? new ReplicaFailed(Procedure.Fault);

    public Task PauseAsync(TimeSpan pause)
    {
        var due = Now + pause;
        return procedure.Queue("pause", () => _ring.Now = due > Now ? due : Now, due);
    }

    public Task<OwnSlot?> TakeSlotAsync(TimeSpan timeout) => Task.FromResult(_slots.Take(_ => true));

    public void ReturnSlot(OwnSlot slot) => _slots.Return(slot);

    public bool HasLostCoordinator(Intent intent) => _ring.Nodes[intent.Slot / HiddenKeys.SlotsPerNode].IsDown;

    public void AbortLater(Intent intent, TimeSpan timeout) => node.LeftToAbort[intent] = timeout;

    public bool Owns(Key key) => true;

    public LocalCopy FindCopy(Key key) => _ring.CopyOf(key);

    public ClientReply? Charge(long bytes) =>
        bytes > _ring.Memory ? new Unavailable(MemoryLease.Refusal, TimeSpan.Zero) : null;

    public void Count(TransactionEvent happened) => _ring.Events.Add(happened);

    private static string NameOf(ClientRequest step) => step switch
    {
        GetEntity => $"read {NameOf(step.Key)}",
        AmendEntity when step.Key.Equals(HiddenKeys.Views) => "write views",
        AmendEntity when step.Key.IsHidden => "veto",
        AmendEntity amend when amend.Change(Entry.Tombstone(step.Key, Version.None)).Intent is null =>
            $"settle {step.Key}",
        AmendEntity => $"lock {step.Key}",
        PutEntity put when HiddenKeys.IsSlot(step.Key) => put.Value.IsEmpty ? "open slot" : "commit",
        _ when step.Key.IsHidden && !step.Key.Equals(HiddenKeys.Views) => $"image {HiddenKeys.SubjectOf(step.Key)}",
        _ => $"write {NameOf(step.Key)}",
    };

    private static string NameOf(Key key) =>
        HiddenKeys.IsSlot(key) ? "slot" : key.Equals(HiddenKeys.Views) ? "views" : key.ToString();

    private async Task<ClientReply> PrepareAsync(EarlyPrepare prepare)
    {
        _ring.Prepares.Add(prepare);
        var key = prepare.Step.Key;
        var promises = await procedure.Queue(
            $"prepare {NameOf(key)}", () => HasMajority(key) ? prepare : Procedure.Failure(isUnknown: false));
        if (promises is ClientReply failure)
            return failure;
        var tag = _ring.Row(key)?.Tag;
        if (prepare.Step.Condition?.Holds(tag) == false)
            return new ConditionFailed(tag, Quorum.Ack, Quorum.From);
        var decided = new TaskCompletionSource();
        prepare.AwaitPermit(decided.SetResult);
        await decided.Task;
        return prepare.Permit == Permit.Granted
            ? await RunAsync(prepare.Step)
            : new Unavailable("released", TimeSpan.Zero);
    }

    private async Task<ClientReply> ListAsync(RangeEntities range)
    {
        var listing = range.Listing ?? new ListingPage(AfterStart: false, KeysOnly: false);
        var scan = new ScanPage(range.Start, listing.AfterStart, range.End, LiveAt: null, int.MaxValue, int.MaxValue)
        {
            KeysOnly = listing.KeysOnly,
            WantsSizes = true,
        };
        var subject = !range.Start.IsHidden ? "keys"
            : range.Start.Equals(HiddenKeys.Vetoes.Start) ? "vetoes"
            : "images";
        var reply = await procedure.Queue($"list {subject}", () => _ring.Apply(scan));
        return reply is ScannedPage page ? await MergeAsync(range, listing, page) : (ClientReply)reply;
    }

    private async Task<ClientReply> MergeAsync(RangeEntities range, ListingPage listing, ScannedPage page)
    {
        var intents = new ResolvedIntents(listing.KeysOnly);
        var merge = new RangeMerge(sources: 1, range.Limit, _ring.ExpiryTime) { Intents = intents };
        merge.Add(0, page);
        var sizes = listing.WantsSizes ? new List<int>() : null;
        var entries = merge.Take(int.MaxValue, sizes);
        while (!merge.IsDone)
        {
            var keys = merge.KeysToRead();
            var reply = await BlockedRequest.ReadAsync(keys, new Registers(this, Now + range.Timeout));
            if (reply is not Resolved resolved)
                return reply;
            intents.Set(keys, resolved.Entries);
            entries.AddRange(merge.Take(int.MaxValue, sizes));
        }

        var chunk = new RangeChunk(entries, IsLast: true, ActorRefs.Nobody, Quorum.Ack, Quorum.From);
        return chunk with { Next = merge.HasEnded ? null : merge.Next, Sizes = sizes };
    }
}
