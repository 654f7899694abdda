using KvNode.Peers.Links;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Peers.Links;

public sealed class DeferredWritesTests
{
    private readonly DeferredWrites _writes = new(limit: 300);

    [Fact]
    public void The_most_urgent_write_goes_first_and_late_ones_return_their_room()
    {
        Assert.Equal([true, true, true, false], new[] { Add(9), Add(1), Add(5), Add(7) });

        Assert.Equal(TimeSpan.FromSeconds(5), _writes.Take(TimeSpan.FromSeconds(2))?.Write.Deadline);

        Assert.Equal([true, true, false], new[] { Add(6), Add(7), Add(8) });
        Assert.Null(_writes.Take(TimeSpan.FromSeconds(9)));
        Assert.True(_writes.IsEmpty);
    }

    private bool Add(int deadline) => _writes.TryAdd(
        new WriteReplica(Samples.Put("k", 1, size: 100)) { Deadline = TimeSpan.FromSeconds(deadline) },
        ActorRefs.Nobody);
}
