using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;

namespace KvNode.Tests;

/// <summary>Passes a probe each request or write by itself, however they happen to be listed.</summary>
internal sealed class OneByOne(IActorRef probe) : ReplyRef
{
    protected override IActorRef Owner => probe;

    protected override void OnMessage(object message, IActorRef? sender)
    {
        var items = message switch
        {
            RequestList list => list.Items.Select(item => ((object)item.Request, (IActorRef?)item.Asker)),
            JournalWrites list => list.Writes.Select(write => ((object)write, sender)),
            _ => [(message, sender)],
        };
        foreach (var (item, from) in items)
            probe.Tell(item, from);
    }
}
