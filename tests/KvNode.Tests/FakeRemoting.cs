using System.Collections.Concurrent;
using KvMessages.Wire;
using KvNode.Lifecycle;

namespace KvNode.Tests;

/// <summary>The remoting of the node <c>a:1</c>, which finds a test's probes.</summary>
/// <param name="at">Stands for all actors of a node.</param>
internal sealed class FakeRemoting(Func<string, IActorRef> at) : IRemoting
{
    public string Address => "a:1";

    public uint Run { get; init; } = 77;

    public TimeSpan LongestDial { get; init; }

    public int MaxFrame { get; init; }

    public ConcurrentQueue<string> Disconnected { get; init; } = [];

    public HashSet<string> OneWay { get; } = [];

    public HashSet<string> Congested { get; init; } = [];

    public bool TakesFrames { get; set; }

    public bool HasTraffic(string node, TimeSpan within) => Congested.Contains(node);

    public bool IsOneWay(string node) => OneWay.Contains(node);

    public IActorRef Resolve(string node, string name) => at(node);

    public bool TrySend(string node, ValueFrame frame)
    {
        if (TakesFrames)
            at(node).Tell(frame);
        return TakesFrames;
    }

    public void DeliverFramesTo(IActorRef receiver)
    {
        // A test gives its frames to the link itself.
    }

    public void Disconnect(string node) => Disconnected.Enqueue(node);
}
