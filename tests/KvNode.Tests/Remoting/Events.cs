using System.Threading.Channels;
using Akka.Remote.Transport;
using KvPlatform.Loops;

namespace KvNode.Tests.Remoting;

/// <summary>Collects what a transport tells.</summary>
/// <typeparam name="T">Of what kind that is.</typeparam>
internal sealed class Events<T> : IHandleEventListener, IAssociationEventListener
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly Channel<object> _events = Channel.CreateUnbounded<object>();

    /// <summary>The loop that has told the latest event; null for any other thread.</summary>
    public Loop? Reader { get; private set; }

    public int Count => _events.Reader.Count;

    public void Notify(IHandleEvent ev)
    {
        Reader = Loop.Current;
        _events.Writer.TryWrite(ev);
    }

    public void Notify(IAssociationEvent ev) => _events.Writer.TryWrite(ev);

    public async Task<TNext> Next<TNext>()
        where TNext : T =>
        Assert.IsType<TNext>(await _events.Reader.ReadAsync().AsTask().WaitAsync(Limit), exactMatch: false);
}
