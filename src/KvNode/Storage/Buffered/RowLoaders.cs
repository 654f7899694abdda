namespace KvNode.Storage.Buffered;

/// <summary>
/// Routes each request to the first row loader with a short backlog. While the requested pages are in memory, one
/// loader keeps up with large batches, and no other thread has to wake. When lookups wait for the disk, the other
/// loaders share the load.
/// </summary>
/// <param name="loaders">At least one loader, each with its backlog.</param>
/// <param name="few">A loader with this many requests gets more only if no other has fewer.</param>
internal sealed class RowLoaders(IReadOnlyList<(IActorRef Loader, Backlog Backlog)> loaders, int few)
{
    public void Load(RowRequest request)
    {
        var (loader, backlog) = Choose();
        backlog.Add();
        loader.Tell(request, ActorRefs.NoSender);
    }

    private (IActorRef Loader, Backlog Backlog) Choose()
    {
        var least = loaders[0];
        var waiting = least.Backlog.Waiting;
        for (var i = 1; i < loaders.Count && waiting >= few; i++)
        {
            var other = loaders[i].Backlog.Waiting;
            if (other < waiting)
                (least, waiting) = (loaders[i], other);
        }

        return least;
    }
}
