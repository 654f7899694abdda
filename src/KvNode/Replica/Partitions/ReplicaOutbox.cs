using KvNode.Replica.Journaling;
using KvNode.Replica.Lookups;

namespace KvNode.Replica.Partitions;

/// <summary>
/// Gathers the writes and lookups that the messages in the mailbox of <see cref="Replicas"/> lead to. It never waits
/// for more messages, so a single request goes on at once.
/// </summary>
/// <param name="self">That actor.</param>
internal sealed class ReplicaOutbox(IActorRef self, LocalReplica store)
{
    private readonly List<DiskLookup> _lookups = [];
    private List<JournalWrite>? _writes;

    public IActorRef Self => self;

    public void Add(JournalWrite write)
    {
        SendSoon();
        (_writes ??= []).Add(write);
    }

    public void Add(DiskLookup lookup)
    {
        SendSoon();
        _lookups.Add(lookup);
    }

    public void Send()
    {
        if (_writes is not null)
            store.Journal.Tell(new JournalWrites(_writes), self);
        _writes = null;
        if (_lookups.Count > 0)
            store.Lookups!.Start(_lookups);
        _lookups.Clear();
    }

    private void SendSoon()
    {
        if (_writes is null && _lookups.Count == 0)
            self.Tell(new Due(), self);
    }

    /// <summary>Time to send: every message ahead of this one in the mailbox has been served.</summary>
    internal sealed record Due;
}
