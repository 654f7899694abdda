using Akka.Actor;
using KvMessages;
using KvMessages.Repair;
using KvMessages.Replica;
using KvNode.Repair.Exchange;

namespace KvNode.Repair;

/// <summary>Answers the questions about this node's hash trees. It blocks on the disk, so it has a thread.</summary>
internal sealed class TreeServer(RepairContext repair) : UntypedActor
{
    public const string Name = "trees";

    /// <summary>Bytes of a page of stamps, so that it fits the smallest frame of remoting.</summary>
    private const int PageSize = 48 * 1024;

    protected override void OnReceive(object message)
    {
        if (message is not TreeRequest request)
        {
            Unhandled(message);
            return;
        }

        try
        {
            if (request.Deadline > Context.System.Scheduler.MonotonicClock)
                Sender.Tell(Answer(request), Self);
        }
        catch (IOException e)
        {
            Sender.Tell(new ReplicaFailed(e.Message), Self);
        }
    }

    private ReplicaReply Answer(TreeRequest request) => request switch
    {
        ReadRoots roots => new Roots(
            [.. roots.Partitions.Select(Summary)], repair.Shared.Settings.CopiesIn(repair.Ring),
            repair.State.Highest, HasMoved(roots.Ring))
        {
            Clients = repair.Node.Status.Traffic.Tally(repair.Settings.SlowRequest),
        },
        ReadLeaves leaves => new Leaves(repair.State.Index.Leaves(leaves.Partition)),
        ReadStamps stamps => Page(stamps),
        _ => Raise((RaiseMarks)request),
    };

    /// <summary>Whether the node has finished the present stage; after a move, that is shedding.</summary>
    private bool HasMoved(ulong version) => repair.Ring is { IsMoving: false } ring && ring.Version == version
        ? !repair.MustShed(ring)
        : repair.Status.MovedFor == version;

    /// <summary>Reads the root last: it has to include all that the marks vouch for.</summary>
    private PartitionSummary Summary(int partition) => new(
        IsWhole: repair.Marks.IsWhole(repair.Ring, partition),
        Mark: repair.Marks.Of(partition),
        Root: repair.State.Index.Root(partition));

    private Stamps Page(ReadStamps request)
    {
        var (index, size) = (repair.State.Index, 0L);
        var (page, step) = (new List<EntryStamp>(), PageSize / Key.MaxBytes);
        while (true)
        {
            var after = page.Count > 0 ? page[^1].Key : request.After;
            var listed = index.List(request.Partition, request.Buckets, after, step);
            foreach (var stamp in listed)
            {
                size += Throttle.SizeOf(stamp);
                if (size > PageSize)
                    return new Stamps(page, IsLast: false);
                page.Add(stamp);
            }

            if (listed.Count < step)
                return new Stamps(page, IsLast: true);
            // As many as fill the page, if their keys are as long as those so far.
            step = (int)((PageSize - size) * page.Count / size) + 1;
        }
    }

    private MarksRaised Raise(RaiseMarks request)
    {
        repair.Marks.Change(sheet => request.Partitions.Index()
            .Aggregate(sheet, (raised, one) => raised.Raise(one.Item, request.Marks[one.Index])));
        return new MarksRaised();
    }
}
