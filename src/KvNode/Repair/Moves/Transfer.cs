using KvMessages.Repair;
using KvNode.Repair.Exchange;
using KvNode.Repair.Marks;
using KvNode.Ring;

namespace KvNode.Repair.Moves;

/// <summary>
/// This node's work in one stage, with one version of the ring. It keeps no position on the disk: after a crash, the
/// trees show what is there already.
/// </summary>
internal sealed class Transfer(RepairContext repair, HashRing ring, TransferStage stage, IEnumerable<int> partitions)
{
    private readonly SortedSet<int> _left = [.. partitions];
    private readonly List<(int Partition, Party[] Parties)> _unsaved = [];
    private long _savedAt = repair.Node.Time.GetTimestamp();

    /// <summary>The partitions that were shed, until they have had their second look.</summary>
    private List<int>? _shed = stage == TransferStage.Shedding ? [] : null;

    /// <summary>
    /// One more run is due. A hint, or the tombstone of an expired value, may have been committed after the purge.
    /// </summary>
    public bool NeedsSecondLook => _shed is { Count: > 0 };

    public HashRing Ring => ring;

    public TransferStage Stage => stage;

    public TransferMeter Meter { get; } = new(stage, repair.Status, repair.Node.Time);

    /// <exception cref="IOException">Some partitions are left for the next call.</exception>
    public async Task RunAsync()
    {
        Save();
        if (_left.Count == 0 && _shed is not null)
        {
            _left.UnionWith(_shed.FindAll(partition => repair.State.Index.Root(partition).Hash != 0));
            _shed = null;
        }

        if (_left.Count == 0)
            return;
        var (caller, self) = (new Caller(repair, ring), repair.Self);
        var survey = await Survey.TakeAsync(caller, ring.Nodes.Union([self]), [.. _left]);
        var isRefill = stage == TransferStage.Refilling && RefillRules.IsConfirmed(survey, self);
        if (survey.Absence is { } absence && !isRefill)
            throw new RepairException(absence);
        if (stage == TransferStage.Copying && TransferRules.Misconfigured(survey) is { } joiner)
            throw new RepairException($"{joiner}: restart it with the members' kv.replication.default-from");

        _left.RemoveWhere(partition => !TransferRules.Concerns(stage, survey, self, partition));
        var work = _left.Select(one => (Partition: one, Parties: TransferRules.Parties(stage, survey, self, one)))
            .ToList();
        Meter.Expect(work.Count, work.Sum(one => TransferRules.Bytes(one.Parties, self)));
        work.RemoveAll(one => isRefill && !RefillRules.CanRefill(survey, self, one.Partition, one.Parties));
        repair.Marks.Change(sheet => work.Aggregate(sheet, Before));
        if (work.Exists(HasFloorRisen))
        {
            // An old hint may have arrived since this node's roots were read.
            await RunAsync();
            return;
        }

        var fault = await ExchangeAsync(caller, work);
        Save();
        if (_left.Count > 0)
            throw new RepairException(fault ?? survey.Absence!);
    }

    /// <returns>The first failure. It does not hold up the other partitions.</returns>
    private async Task<string?> ExchangeAsync(Caller caller, List<(int Partition, Party[] Parties)> work)
    {
        // Requests cost twice as much while the owners catch up, so pauses would only prolong that.
        var share = stage == TransferStage.CatchingUp ? 1 : repair.Settings.TimeShare;
        var throttle = new Throttle(repair.Settings.MoveRate, share, repair.Node);
        var exchange = new PartitionExchange(repair, caller, throttle);
        string? fault = null;
        var atOnce = RefillRules.AtOnce(stage, work.SelectMany(one => one.Parties), repair.Settings);
        foreach (var group in work.Chunk(atOnce))
        {
            await Task.WhenAll(group.Select(one => OneAsync(one.Partition, one.Parties)));
            if (repair.Node.Time.GetElapsedTime(_savedAt) >= repair.Settings.LookInterval)
                Save();
        }

        return fault;

        async Task OneAsync(int partition, Party[] parties)
        {
            try
            {
                await exchange.RunAsync(partition, parties);
                _left.Remove(partition);
                _shed?.Add(partition);
                _unsaved.Add((partition, parties));
                Meter.Finish(TransferRules.Bytes(parties, repair.Self));
            }
            catch (RepairException e) when (!caller.IsOver)
            {
                fault ??= e.Message;
            }
        }
    }

    private void Save()
    {
        if (_unsaved.Count > 0)
            repair.Marks.Change(sheet => _unsaved.Aggregate(sheet, After));
        _unsaved.Clear();
        _savedAt = repair.Node.Time.GetTimestamp();
    }

    /// <summary>A new copy turns old hints away from the start. One that is shed vouches for nothing.</summary>
    private MarkSheet Before(MarkSheet sheet, (int Partition, Party[] Parties) one) => stage switch
    {
        TransferStage.Shedding => sheet.With(one.Partition, sheet.Marks[one.Partition] with { Settled = Version.None }),
        TransferStage.CatchingUp => sheet,
        _ => sheet.Raise(one.Partition, new RepairMark(0, FloorOf(one.Parties), Version.None)),
    };

    private MarkSheet After(MarkSheet sheet, (int Partition, Party[] Parties) one)
    {
        var (partition, parties) = one;
        if (parties.Any(party => party.Node == repair.Self && party.IsOwner))
            sheet = sheet.Raise(partition, new RepairMark(0, FloorOf(parties), new ExchangeRules(parties).Settled));
        return stage == TransferStage.Refilling
            ? sheet with { Refilled = sheet.Refilled.SetItem(partition, ring.LossOf(repair.Self)) }
            : sheet;
    }

    private bool HasFloorRisen((int Partition, Party[] Parties) one) => one.Parties.Any(
        party => party.Node == repair.Self && party.Summary.Mark.Floor < repair.Marks.Of(one.Partition).Floor);

    private static Version FloorOf(Party[] parties) => parties.Max(party => party.Summary.Mark.Floor);
}
