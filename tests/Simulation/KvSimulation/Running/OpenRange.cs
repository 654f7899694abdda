using Akka.Actor;
using KvHistory;
using KvSimulation.Clients;
using KvSimulation.Invariants;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>A range that a client reads from one node: it asks for a chunk when it has the one before.</summary>
internal sealed class OpenRange
{
    /// <summary>So much later than the store's own deadline the client gives up.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly SimulationWorld _world;
    private readonly Machine _machine;
    private readonly SimulatedProcess _process;
    private readonly PlannedRange _planned;
    private readonly Func<TimeSpan> _way;
    private readonly Action<RangeOutcome, IReadOnlyList<RangeItem>> _done;
    private readonly List<RangeItem> _items = [];
    private WorldEvent? _patience;
    private Func<string?, ApiRequest>? _pageAfter;
    private string? _after;
    private RangeEntities? _request;
    private long _requestedAt;

    /// <summary>The last key that the present request has shown.</summary>
    private Key? _last;

    private IActorRef? _stream;
    private int _chunks;
    private bool _isDone;

    /// <param name="way">Draws how long a message takes between client and node.</param>
    /// <param name="done">Called exactly once.</param>
    public OpenRange(
        SimulationWorld world, Machine machine, PlannedRange planned, Func<TimeSpan> way,
        Action<RangeOutcome, IReadOnlyList<RangeItem>> done)
    {
        _world = world;
        _machine = machine;
        _planned = planned;
        _way = way;
        _done = done;
        _process = machine.Hardware.Process;
        _process.Died += () => world.After(way(), () => End(RangeOutcome.Broken));
    }

    /// <summary>Gets how it has ended, and what the node has answered in place of a chunk.</summary>
    public required Action<RangeOutcome, ClientReply?> Ended { get; init; }

    /// <summary>Gets each chunk of a range over the ring.</summary>
    public required PageLedger Ledger { get; init; }

    /// <summary>Between two pages of a listing.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>Gets the request for each further chunk or page, and may delay it.</summary>
    public Action<Action> Hold { get; init; } = static readOn => readOn();

    /// <param name="pageAfter">Gets null for a range or a first page, and later the last page's <c>next</c>.</param>
    public void Begin(Func<string?, ApiRequest> pageAfter)
    {
        _pageAfter = pageAfter;
        Ask();
    }

    private void AskPage(Key next)
    {
        (_after, _stream) = (next.ToString(), null);
        Ask(Pause);
    }

    /// <summary>Asks the front for a range, and then its stream for the next chunk.</summary>
    private void Ask(TimeSpan pause = default)
    {
        _patience = _world.After(pause + _planned.Timeout + Grace, () => End(RangeOutcome.Broken));
        _world.After(pause + _way(), Deliver, _process);
    }

    private void Deliver()
    {
        if (_stream is null && !_machine.IsUp)
        {
            End(RangeOutcome.Broken);
            return;
        }

        if (_stream is null)
        {
            _request = (RangeEntities)_machine.Listener.Routes.Read(_pageAfter!(_after));
            (_requestedAt, _last) = (_world.Ticks, null);
        }

        _machine.Track(_machine.Listener.ScanAsync(_request!, _stream)).ContinueWith(
            reply => _world.After(_way(), () => Take(reply)),
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
    }

    private void Take(Task<ClientReply> reply)
    {
        if (_isDone)
            return;
        _world.Cancel(_patience!);
        if (!reply.IsCompletedSuccessfully || reply.Result is not RangeChunk chunk)
        {
            End(RangeOutcome.Broken, reply.IsCompletedSuccessfully ? reply.Result : null);
            return;
        }

        if (_planned.IsCluster)
            Ledger.Told.Add(new ToldChunk(_machine.Address, _requestedAt, _world.Ticks, _request!, _last, chunk));
        _last = chunk.Entries is [.., var last] ? last.Key : _last;
        _stream = chunk.Stream;
        _items.AddRange(chunk.Entries.Select(ClientCalls.ItemOf));
        if (chunk is { IsLast: true, Next: { } next } && _request is { Listing: not null })
            Hold(() => AskPage(next));
        else if (chunk.IsLast)
            End(RangeOutcome.Complete);
        else if (++_chunks == _planned.Chunks)
            End(RangeOutcome.Left);
        else
            Hold(() => Ask());
    }

    private void End(RangeOutcome outcome, ClientReply? refusal = null)
    {
        if (_isDone)
            return;
        _isDone = true;
        _world.Cancel(_patience!);
        if (outcome != RangeOutcome.Complete && _stream is { } stream)
            _world.After(_way(), () => stream.Tell(EndRange.Instance, ActorRefs.NoSender), _process);
        Ended(outcome, refusal);
        _done(outcome, _items);
    }
}
