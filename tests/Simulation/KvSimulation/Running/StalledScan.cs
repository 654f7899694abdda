using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// Keeps a range's client from reading on until the move under way is cleaned up, or its stall is over. It never stalls
/// in a ring at rest, where two repairs could collect a tombstone between its pages.
/// </summary>
internal sealed class StalledScan(SimulationWorld world, Cluster cluster, PlannedRange range)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly TimeSpan _until = world.Now + range.Stall;

    public void Hold(Action readOn)
    {
        if (world.Now < _until)
            Poll(cluster.Rings.Merged, readOn);
        else
            readOn();
    }

    private void Poll(RingState began, Action readOn)
    {
        if (world.Now < _until && !cluster.Members.All(cluster.Rings.HasShed))
        {
            world.After(Interval, () => Poll(began, readOn));
            return;
        }

        var (ring, scan) = (cluster.Rings.Merged, range.PageSize is null ? "range" : "listing");
        if (!ring.Members.SequenceEqual(began.Members))
            cluster.Reached.Add($"move: {scan} across a switch");
        else if (!RingMove.Former(began).IsEmpty && RingMove.Former(ring).IsEmpty)
            cluster.Reached.Add($"move: {scan} across the end of a catch-up");
        readOn();
    }
}
