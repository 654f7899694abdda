using KvMessages.Repair;
using KvNode.Logging;
using KvNode.Peers.Breaker;
using KvNode.Repair.Exchange;
using KvNode.Repair.Watermarks;

namespace KvNode.Repair.Moves;

/// <summary>
/// This node's work in one stage, with one version of the ring. It keeps no position on the disk: after a crash, the
/// trees show what is there already.
/// </summary>
internal sealed class Transfer(
    RepairContext repair, HashRing ring, TransferStage stage, IEnumerable<int> partitions, LossLog losses)
{
    /// <summary>How long one run salvages, in <see cref="RepairSettings.LookInterval"/>s.</summary>
    private const int SalvagePolls = 10;

    private readonly ClientMonitor _clients = new(repair, ring);
    private readonly SortedSet<int> _left = [.. partitions];
    private readonly HashSet<(int Partition, RingMember Source)> _salvaged = [];
    private readonly List<Job> _unsaved = [];
    private long _savedAt = repair.Node.Time.GetTimestamp();

    /// <summary>The partitions that were cleaned up, until their second pass.</summary>
    private List<int>? _cleaned = stage == TransferStage.CleaningUp ? [] : null;

    /// <summary>
    /// One more run is due. A hint, or the tombstone of an expired value, may have been committed after the purge.
    /// </summary>
    public bool NeedsSecondPass => _cleaned is { Count: > 0 };

    public HashRing Ring => ring;

    public TransferStage Stage => stage;

    public TransferMeter Meter { get; } = new(stage, repair.Status, repair.Node.Time);

    public TransferPolling Polling { get; } = new(ring, repair.Self);

    /// <summary>The nodes that have not answered the last survey.</summary>
    public RingMember[] Absent { get; private set; } = [];

    private bool IsRefill => stage == TransferStage.Refilling;

    /// <exception cref="IOException">Some partitions are left for the next call.</exception>
    public async Task RunAsync()
    {
        Absent = [];
        Save();
        if (_left.Count == 0 && _cleaned is not null)
        {
            _left.UnionWith(_cleaned.FindAll(partition => repair.State.Index.Root(partition).Hash != 0));
            _cleaned = null;
        }

        if (_left.Count == 0)
            return;
        var caller = new Caller(repair, ring);
        var self = repair.Self;
        var roots = await PromiseBarrier.SurveyAsync(caller, stage, ring.Nodes.Union([self]), [.. _left]);
        NoteAbsent(roots);
        if (TransferRules.WaitsFor(stage, roots, self) is { } reason)
            throw new RepairException(reason);

        var work = Plan(roots);
        // Saved before the first purge, since after a crash the trees no longer show what is gone.
        if (stage == TransferStage.CleaningUp && CallsForReclaim(work))
            repair.Marks.Change(sheet => sheet with { CleanedAt = WatermarkSheet.ReclaimDue });
        if (work.Count > 0)
            repair.Marks.Change(sheet => work.Aggregate(sheet, Before));
        if (work.Exists(HasCutoffRisen))
        {
            // An old hint may have arrived since this node's roots were read.
            await RunAsync();
            return;
        }

        RarePaths.Note(IsRefill ? RarePath.RefillPlanned : RarePath.MovePlanned);
        var fault = await ExchangeAsync(caller, work);
        Save();
        if (_left.Count > 0)
            throw new RepairException(TransferRules.WhyUnfinished(stage, roots, fault));
    }

    /// <summary>Asks all nodes whether they have finished the stage.</summary>
    /// <returns>Those that have not.</returns>
    /// <exception cref="RepairException">Some have not answered.</exception>
    public async Task<RingMember[]> FindBusyAsync()
    {
        var roots = await TreeRoots.TakeAsync(new Caller(repair, ring), ring.Nodes, []);
        NoteAbsent(roots);
        return roots.Absence is { } absence
            ? throw new RepairException(absence)
            : [.. roots.Answers.Where(answer => !answer.Roots.HasMoved).Select(answer => answer.Node)];
    }

    /// <summary>Whether this poll should make an attempt. See <see cref="TransferPolling"/>.</summary>
    public async Task<bool> IsWorthTryingAsync()
    {
        if (!Polling.SkipsPoll())
            return true;
        if (Polling.Holdout(node => repair.Replication.Peers[node].State != HealthState.Open) is not { } holdout)
            return false;
        // A node whose trees are still being built fails only a request that names a partition.
        var roots = await TreeRoots.TakeAsync(new Caller(repair, ring), [holdout], Polling.AwaitsBusy ? [] : [0]);
        return roots.Answers.Any(answer => Polling.IsReady(answer.Roots));
    }

    private void NoteAbsent(TreeRoots roots) =>
        Absent = [.. ring.Nodes.Where(node => !ring.IsDead(node)).Except(roots.Answers.Select(answer => answer.Node))];

    /// <summary>The exchanges to run now. Those that complete their partition come first.</summary>
    private List<Job> Plan(TreeRoots roots)
    {
        var self = repair.Self;
        _left.RemoveWhere(partition => !TransferRules.Concerns(stage, roots, self, partition));
        List<Job> all = [.. _left.Select(JobOf)];
        Meter.Expect(all.Count, all.Sum(job => TransferRules.Bytes(job.Participants, self)));
        if (IsRefill)
            Meter.CountLost(losses.ReviewRefill(roots, _left));
        else if (stage == TransferStage.CatchingUp)
            losses.ReviewCatchUp(roots, _left);
        all.RemoveAll(job => job.IsSalvage && SourcesOf(job).All(_salvaged.Contains));
        return [.. all.OrderBy(job => job.IsSalvage)];

        Job JobOf(int partition)
        {
            var participants = TransferRules.Participants(stage, roots, self, partition);
            return new Job(
                partition, participants,
                IsSalvage: !TransferRules.Completes(stage, roots, self, partition, participants));
        }
    }

    private bool CallsForReclaim(List<Job> work) => TransferRules.CallsForReclaim(
        work.Sum(job => TransferRules.Bytes(job.Participants, repair.Self)),
        Enumerable.Range(0, Key.Partitions).Sum(partition => repair.State.Index.Root(partition).Bytes));

    /// <returns>The first failure. It does not hold up the other partitions.</returns>
    private async Task<string?> ExchangeAsync(Caller caller, List<Job> work)
    {
        Participant[] participants = [.. work.SelectMany(job => job.Participants)];
        var exchange = NewExchange(caller, participants);
        var began = repair.Node.Time.GetTimestamp();
        var atOnce = RefillRules.AtOnce(stage, participants, repair.Settings);
        var jobs = new Queue<Job>(work);
        string? fault = null;
        await Workers.RunAsync(Math.Max(atOnce, exchange.Overlap), WorkAsync);
        return fault;

        async Task WorkAsync()
        {
            while (jobs.TryDequeue(out var job) && (!job.IsSalvage || MaySalvage(began)))
            {
                await OneAsync(job);
                if (repair.Node.Time.GetElapsedTime(_savedAt) >= repair.Settings.LookInterval)
                    Save();
            }
        }

        async Task OneAsync(Job job)
        {
            try
            {
                // A transfer either waits for all nodes, or fills a copy that counts in no quorum yet.
                await exchange.RunAsync(job.Partition, job.Participants, lacksOwner: false);
                Finish(job);
            }
            catch (RepairException e) when (!caller.IsOver)
            {
                fault ??= e.Message;
            }
        }
    }

    private PartitionExchange NewExchange(Caller caller, Participant[] participants)
    {
        // Requests cost twice as much while the owners catch up, so pauses would only prolong that.
        if (stage == TransferStage.CatchingUp)
            return new PartitionExchange(repair, caller, new Throttle(repair.Settings.MoveRate, 1, repair.Node));
        var throttle =
            new Throttle(repair.Settings.MoveRate, repair.Settings.TimeShare, repair.Node) { Clients = _clients };
        return new PartitionExchange(repair, caller, throttle)
        {
            Overlap = RefillRules.Overlap(participants, repair.Settings),
        };
    }

    /// <summary>A missing source may be back by now, and the next survey would let partitions be completed.</summary>
    private bool MaySalvage(long began) =>
        repair.Node.Time.GetElapsedTime(began) < SalvagePolls * repair.Settings.LookInterval;

    private IEnumerable<(int Partition, RingMember Source)> SourcesOf(Job job) =>
        TransferRules.SalvageSources(stage, job.Participants).Select(source => (job.Partition, source));

    private void Finish(Job job)
    {
        var bytes = TransferRules.Bytes(job.Participants, repair.Self);
        if (job.IsSalvage)
        {
            _salvaged.UnionWith(SourcesOf(job));
            Meter.Salvage(bytes);
            return;
        }

        if (bytes > 0)
            RarePaths.Note(IsRefill ? RarePath.RefillAdvanced : RarePath.MoveAdvanced);
        _left.Remove(job.Partition);
        _cleaned?.Add(job.Partition);
        _unsaved.Add(job);
        Meter.Finish(bytes);
    }

    private void Save()
    {
        if (_unsaved.Count > 0)
            repair.Marks.Change(sheet => _unsaved.Aggregate(sheet, After));
        _unsaved.Clear();
        _savedAt = repair.Node.Time.GetTimestamp();
    }

    /// <summary>The watermarks that must be on the disk before the partition's exchange begins.</summary>
    private WatermarkSheet Before(WatermarkSheet sheet, Job job)
    {
        if (TransferRules.CallsForCleanup(stage, ring, job.Participants))
            sheet = sheet.WithCleanupDue();
        // A key that this copy lacks proves no deletion: it is giving its rows up, or comes from another history.
        if (stage is TransferStage.CleaningUp or TransferStage.Refilling)
            sheet = sheet.With(job.Partition, sheet.Marks[job.Partition] with { Settled = Version.None });
        // A new copy gets no old tombstones, so its cutoff has to turn old hints away from the start.
        return stage is TransferStage.Copying or TransferStage.Refilling
            ? sheet.Raise(job.Partition, new RepairMark(0, CutoffOf(job.Participants), Version.None))
            : sheet;
    }

    /// <summary>The watermarks that the partition's finished exchange has earned.</summary>
    private WatermarkSheet After(WatermarkSheet sheet, Job job)
    {
        var (partition, participants, _) = job;
        // An owner now holds every value that the sound copies have, so their settled version holds for it too.
        if (participants.Any(participant => participant.Node == repair.Self && participant.IsOwner))
            sheet = sheet.Raise(
                partition, new RepairMark(0, CutoffOf(participants), new ExchangeRules(participants).Settled));
        return IsRefill
            ? sheet with { Refilled = sheet.Refilled.SetItem(partition, ring.LossOf(repair.Self)) }
            : sheet;
    }

    private bool HasCutoffRisen(Job job) => job.Participants.Any(
        each => each.Node == repair.Self && each.Summary.Mark.Cutoff < repair.Marks.Of(job.Partition).Cutoff);

    private static Version CutoffOf(Participant[] participants) => participants.Max(each => each.Summary.Mark.Cutoff);

    /// <param name="IsSalvage">The sources do not suffice to complete the partition. What they have is fetched all
    /// the same, since they may fail too.</param>
    private sealed record Job(int Partition, Participant[] Participants, bool IsSalvage);
}
