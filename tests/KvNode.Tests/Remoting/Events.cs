using System.Threading.Channels;
using Akka.Remote.Transport;
using KvNode.Runtime;

namespace KvNode.Tests.Remoting;

/// <summary>Collects what a transport tells.</summary>
/// <typeparam name="T">Of what kind that is.</typeparam>
internal sealed class Events<T> : IHandleEventListener, IAssociationEventListener
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly Channel<object> _events = Channel.CreateUnbounded<object>();

    /// <summary>The reader thread that has told the latest event; null for any other thread.</summary>
    public ReaderThread? Reader { get; private set; }

    public int Count => _events.Reader.Count;

    public void Notify(IHandleEvent ev)
    {
        Reader = ReaderThread.Current;
        _events.Writer.TryWrite(ev);
    }

    public void Notify(IAssociationEvent ev) => _events.Writer.TryWrite(ev);

    public async Task<TNext> Next<TNext>()
        where TNext : T =>
        Assert.IsType<TNext>(await _events.Reader.ReadAsync().AsTask().WaitAsync(Limit), exactMatch: false);
}
