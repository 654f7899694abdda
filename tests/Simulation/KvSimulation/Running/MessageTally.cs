using KvMessages.Peer;
using KvMessages.Repair;
using KvMessages.Replica;
using KvMessages.Wire;
using KvNode.Peers;
using KvNode.Ranges;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>
/// Counts the messages between nodes and the answers to clients by kind. What a coordinator has decided is told by what
/// it sends next.
/// </summary>
/// <param name="observers">Get each message between nodes; of a parcel, the contents.</param>
internal sealed class MessageTally(Tally reached, params Action<object>[] observers)
{
    private readonly Dictionary<(Key Key, string Value), Version> _versions = [];
    private readonly HashSet<Version> _ballots = [];

    /// <summary>The store's own messages in a frame; of a parcel, the contents.</summary>
    public static List<object> ContentsOf(RemoteMessage frame)
    {
        if (frame.SerializerId != KvSerializer.Id)
            return [];
        var message = KvSerializer.Read(frame.Payload.ToByteArray(), frame.Manifest);
        if (message is not Parcel parcel)
            return [message];
        var contents = new List<object>();
        for (var messages = new ParcelReader(parcel, now: TimeSpan.Zero); messages.Next();)
            contents.Add(messages.Message());
        return contents;
    }

    /// <summary>Any message of one node to another.</summary>
    public void Sent(RemoteMessage sent)
    {
        foreach (var message in ContentsOf(sent))
        {
            Array.ForEach(observers, observe => observe(message));
            Cues.Pass(CodeSteps.Sent(message.GetType()), sent.Peer);
            Count(message);
        }
    }

    private void Count(object message)
    {
        switch (message)
        {
            case PrepareReplica prepare:
                // The attempt of a conditional write is an earlier ballot.
                if (_ballots.Add(prepare.Ballot) && prepare.Attempt != Version.None)
                    reached.Add(_ballots.Contains(prepare.Attempt) ? "attempt traced" : "plain write in a ballot");
                break;
            case WriteReplica { Entry.IsLifted: true, MustHold: true }:
                reached.Add("lift");
                break;
            case WriteReplica write when !write.IsWriteBack && _ballots.Contains(write.Entry.Version):
                reached.Add("write under a ballot");
                break;
            case ReadReplica { IsOfVersion: true }:
                reached.Add("version asked first");
                break;
            case Superseded { IsOverwritten: true }:
                reached.Add("refused as overwritten");
                break;
            // Hints go to a replica whatever its ring.
            case WriteReplica { IsWriteBack: true, Ring: 0 }:
                break;
            case WriteReplica { IsWriteBack: true }:
                reached.Add("read repair");
                break;
            case WriteReplica write when !write.Entry.IsTombstone:
                Follow(write.Entry);
                break;
            case ReplicaFailed failed when failed == FencedAsker.Overtaken:
                reached.Add("answer fenced");
                break;
            case ReplicaFailed failed when failed.Reason.Contains("refilled", StringComparison.Ordinal):
                reached.Add("refused while refilling");
                break;
            case Changes { IsGap: true }:
                reached.Add("watch: gap or first poll");
                break;
        }

        CountPaging(message);
        reached.Add(message.GetType().Name);
    }

    private void CountPaging(object message)
    {
        switch (message)
        {
            case ScannedPage { Omissions: { } omissions }:
                reached.Add("scan: dead run left out", omissions.Runs.Count);
                reached.Add("scan: folder cut short", omissions.Cuts.Count);
                break;
            case ScanPage { ScanFilter.LiveKeys: > PageOrders.LiveKeysOfFolder }:
                reached.Add("scan: asked again");
                break;
            case ScanPage { KeysOnly: true }:
                reached.Add("scan: versions only");
                break;
            case Stamps { IsLast: false }:
                reached.Add("repair: further page");
                break;
            case ReadStamps { Parts: not null }:
                reached.Add("repair: narrowed listing");
                break;
        }
    }

    public void Answered(ClientReply reply) => reached.Add(reply switch
    {
        NotEnoughReplicas { OutcomeUnknown: true } => "answer: unknown",
        NotEnoughReplicas => "answer: not enough replicas",
        _ => $"answer: {reply.GetType().Name}",
    });

    /// <summary>Clients write a value once: so another version of it is another round.</summary>
    private void Follow(Entry entry)
    {
        var value = (entry.Key, HeldEntry.Of(entry).Value!);
        if (_versions.TryGetValue(value, out var known) && entry.Version.CompareTo(known) > 0)
            reached.Add("stamped anew");
        _versions[value] = entry.Version;
    }
}
