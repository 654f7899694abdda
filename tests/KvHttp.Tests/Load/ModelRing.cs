using KvHttp.Load;

namespace KvHttp.Tests.Load;

/// <summary>
/// Three coordinators whose windows feed one disk, which commits in groups. A request waits for up to a second, and
/// fails two seconds after its start. The disk does not know that, and still writes it.
/// </summary>
/// <param name="capacity">The requests that the disk can write in a second.</param>
/// <param name="size">Of each value.</param>
internal sealed class ModelRing(int capacity, int size)
{
    private const int Deadline = 2000;

    private readonly Work _work = Work.OfWrite(size, needsBallot: false);
    private readonly Node[] _nodes = [new(), new(), new()];
    private readonly Queue<Request> _unwritten = [];
    private readonly PriorityQueue<(Request Request, bool IsServed), double> _answers = new();
    private double _diskFreeAt;
    private int _now;

    /// <summary>The milliseconds that the links add to each request.</summary>
    public int Link { get; set; }

    /// <summary>The milliseconds that each commit takes besides its bytes.</summary>
    public int Sync { get; set; } = 2;

    private TimeSpan Now => TimeSpan.FromMilliseconds(_now);

    public void Stall(int seconds) => _diskFreeAt = _now + 1000 * seconds;

    /// <param name="load">As a multiple of the capacity.</param>
    /// <param name="nodes">How many of the coordinators get requests.</param>
    /// <param name="burst">Further requests, which all arrive at the start.</param>
    public Tally Run(int seconds, double load, int nodes = 3, int burst = 0)
    {
        var tally = new Tally(capacity * seconds);
        for (var (millisecond, sent) = (1, 0); millisecond <= 1000 * seconds; millisecond++, _now++)
        {
            for (; sent < burst + load * capacity * millisecond / 1000; sent++)
                _nodes[sent % nodes].Waiting.AddLast(_now);
            while (_answers.TryPeek(out _, out var due) && due <= _now)
                Answer(_answers.Dequeue(), tally);
            Array.ForEach(_nodes, node => Admit(node, tally));
            Commit();
        }

        return tally;
    }

    private void Admit(Node node, Tally tally)
    {
        for (; _now - node.Waiting.First?.Value > Deadline / 2; node.Waiting.RemoveFirst())
        {
            tally.Refused++;
            node.Size.OnOverload(Now);
        }

        node.Size.Advance(Now, DateTimeOffset.UnixEpoch + Now);
        while (node.Waiting.Count > 0 && (node.Load == 0 || node.Load + _work.Cost / 2 <= node.Size.Current))
        {
            node.Waiting.RemoveFirst();
            node.Load += _work.Cost;
            var request = new Request(node, new Departure(_work, Now, node.Load, node.Load == _work.Cost));
            _unwritten.Enqueue(request);
            _answers.Enqueue((request, false), _now + Deadline);
        }

        if (node.Waiting.Count > 0)
            node.Size.OnFull(Now, new Work(Work.Unit));
    }

    private void Commit()
    {
        if (_diskFreeAt > _now || _unwritten.Count == 0)
            return;
        // Small requests are limited by the processor, which hands them on as it gets to them.
        var group = Math.Min(_unwritten.Count, _work.Trips == 1 ? capacity * (50 + Sync) / 1000 : (8 << 20) / size);
        _diskFreeAt = _now + Sync + 1000.0 * group / capacity;
        for (; group > 0; group--)
            _answers.Enqueue((_unwritten.Dequeue(), true), _diskFreeAt + _work.Trips * Link);
    }

    private void Answer((Request Request, bool IsServed) answer, Tally tally)
    {
        var (request, node) = (answer.Request, answer.Request.Node);
        if (request.IsAnswered)
            return;
        request.IsAnswered = true;
        node.Size.OnAnswer(request.Departure, answer.IsServed, node.Load, Now);
        node.Load -= _work.Cost;
        if (answer.IsServed)
            tally.Latencies.Add((Now - request.Departure.At).TotalMilliseconds);
        else
            tally.Unknown++;
        Admit(node, tally);
    }

    internal sealed record Tally(int Capacity)
    {
        public int Refused { get; set; }

        public int Unknown { get; set; }

        /// <summary>The successes, in percent of the capacity.</summary>
        public int Useful => 100 * Latencies.Count / Capacity;

        /// <summary>In milliseconds: about what a request within its share takes.</summary>
        public int Percentile95 => (int)Latencies.Order().ElementAtOrDefault(Latencies.Count * 95 / 100);

        internal List<double> Latencies { get; } = [];
    }

    private sealed record Request(Node Node, Departure Departure)
    {
        public bool IsAnswered { get; set; }
    }

    private sealed class Node
    {
        public static readonly WindowLimits Limits = WindowLimits.OfWrites(new() { NodesInRing = () => 3 });

        public WindowSize Size { get; } = new(Limits, Limits.OverloadWait!.Value);

        public LinkedList<int> Waiting { get; } = [];

        public long Load { get; set; }
    }
}
