using KvMessages;
using KvNode.Requests;

namespace KvNode.Tests.Requests;

/// <summary>Leaves the requests that meet an intent to the test, as <see cref="PassedOn"/>.</summary>
internal sealed class ProbeResolver(IActorRef probe) : IIntentResolver
{
    /// <summary>The entry with an intent of some transaction.</summary>
    public static Entry WithIntent(Entry entry) =>
        entry.WithIntent(new Intent(Slot: 0, new Version(2), new Version(1)));

    public void Finish(ClientRequest request, Stored met, TimeSpan until, Action<ClientReply> answer) =>
        Read([met.Entry!.Key], until, answer);

    public void Read(IReadOnlyList<Key> keys, TimeSpan until, Action<ClientReply> answer) =>
        probe.Tell(new PassedOn(keys, answer), ActorRefs.NoSender);
}

internal sealed record PassedOn(IReadOnlyList<Key> Keys, Action<ClientReply> Answer);
