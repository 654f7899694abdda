using KvSimulation.Storage;

namespace KvSimulation.Health;

/// <summary>How long a machine's disk has been broken or well. It never asks the node.</summary>
internal sealed class DiskRecord(SimulationWorld world, SimulatedDisk disk)
{
    /// <summary>In this time a node must find out that it cannot commit, or that it can again.</summary>
    public static readonly TimeSpan Notice = TimeSpan.FromSeconds(30);

    private TimeSpan? _brokenSince;
    private TimeSpan? _wellSince = -Notice;
    private TimeSpan _excusedUntil;

    /// <summary>Whether no commit can succeed. On a nearly full disk some do: it is neither broken nor well.</summary>
    public bool IsBroken => disk.IsFull || disk.FailsWrites || disk.IsStalled;

    public bool WasEverBad => _wellSince != -Notice;

    /// <summary>Whether its node has no excuse for a storage fault. A slow disk is well.</summary>
    public bool IsLongWell => IsWellSince(world.Now - Notice);

    /// <summary>Of a broken disk, as an adjective.</summary>
    public string Trouble => disk.FailsWrites ? "failing" : disk.IsStalled ? "hanging" : "full";

    /// <summary>Whether it is broken, and its node must know that. A restart is no excuse.</summary>
    public bool IsLongBroken => _brokenSince + Notice <= world.Now && _excusedUntil + Notice <= world.Now;

    public bool IsWellSince(TimeSpan time) => _wellSince <= time;

    /// <summary>Call it after each change of the disk.</summary>
    /// <param name="isTooSlow">Whether its commits may miss their deadline.</param>
    public void Note(bool isTooSlow = false)
    {
        _brokenSince = IsBroken ? _brokenSince ?? world.Now : null;
        var isBad = IsBroken || isTooSlow || disk.IsNearlyFull || disk.Journal.IsInDoubt
            || BadRows.Of(disk).Trouble is not null;
        _wellSince = isBad ? null : _wellSince ?? world.Now;
    }

    /// <summary>Its node is paused for so long, and cannot watch the disk.</summary>
    public void Excuse(TimeSpan length) => _excusedUntil = new[] { _excusedUntil, world.Now + length }.Max();
}
