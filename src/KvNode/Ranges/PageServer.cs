using KvNode.Lifecycle;

namespace KvNode.Ranges;

/// <summary>Distributes page requests over this node's readers, round-robin.</summary>
internal sealed class PageServer : UntypedActor
{
    public const string Name = "ranges";

    private readonly RangeSource _source;
    private readonly IActorRef[] _readers;
    private int _next;

    public PageServer(RangeSource source)
    {
        _source = source;
        _readers = new IActorRef[source.Settings.Threads];
    }

    public static Props Props(RangeSource source) => Akka.Actor.Props.Create(() => new PageServer(source));

    protected override void PreStart()
    {
        for (var number = 0; number < _readers.Length; number++)
            _readers[number] = Context.ActorOf(RangeReader.Props(_source, keepsSnapshot: false), $"reader-{number}");
    }

    protected override SupervisorStrategy SupervisorStrategy() => new TreeStrategy();

    protected override void OnReceive(object message)
    {
        if (message is ScanPage)
            _readers[(int)((uint)_next++ % _readers.Length)].Forward(message);
        else
            Unhandled(message);
    }
}
