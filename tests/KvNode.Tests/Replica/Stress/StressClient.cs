using System.Diagnostics;
using KvMessages;

namespace KvNode.Tests.Replica.Stress;

/// <summary>Sends a replica what coordinators, hints and ballots would, in bursts for one key.</summary>
internal sealed class StressClient(IActorRef replicas, IReadOnlyList<HotKey> keys, Random chance)
{
    private static readonly TimeSpan CloseAfter = TimeSpan.FromMilliseconds(50);

    /// <exception cref="TimeoutException">A request got no answer.</exception>
    public void Burst()
    {
        var key = keys[chance.Next(keys.Count)];
        var requests = Enumerable.Range(0, 1 + chance.Next(3)).SelectMany(_ => Draw(key)).ToArray();
        chance.Shuffle(requests);
        var replies = Ask(key, requests);
        foreach (var (request, reply) in requests.Zip(replies))
        {
            if (request is PrepareReplica prepare && reply is Promised { Entry: { } basis })
                Ask(key, Lift(key.Lift(basis, prepare.Ballot)));
        }
    }

    /// <summary>A lift always travels as a write-back.</summary>
    private static WriteReplica Write(Entry entry, bool isWriteBack) => new(entry, isWriteBack || entry.IsLifted);

    private static ReadReplica Confirm(Entry entry) => new(entry.Key) { Known = entry.Version };

    private static ReplicaRequest[] Lift(Entry lifted) =>
        [new WriteReplica(lifted, IsWriteBack: true) { MustHold = true }, Confirm(lifted)];

    private ReplicaRequest[] Draw(HotKey key) => chance.Next(10) switch
    {
        0 or 1 => [Write(key.Fresh(chance), isWriteBack: false)],
        2 => WriteAndWriteBack(key.Fresh(chance)),
        3 or 4 => [Write(key.Recent(chance), isWriteBack: chance.Next(2) == 0)],
        5 => Lift(key.Lift(key.Recent(chance), key.NextBallot())),
        6 => [new PrepareReplica(key.Key, key.NextBallot(), Attempt: key.Recent(chance).Tag)],
        7 => [new ReadReplica(key.Key)],
        _ => [Confirm(key.Recent(chance))],
    };

    private static ReplicaRequest[] WriteAndWriteBack(Entry entry) =>
        [Write(entry, isWriteBack: false), Write(entry, isWriteBack: true)];

    private object[] Ask(HotKey key, ReplicaRequest[] requests)
    {
        var replies = Task.WhenAll(requests.Select(request => Send(key, request)));
        var waited = Stopwatch.StartNew();
        while (!replies.Wait(CloseAfter))
        {
            if (waited.Elapsed > Eventually.Patience)
                throw new TimeoutException($"no answer to one of {string.Join(", ", requests.AsEnumerable())}");
            // An open promise holds older writes back until a newer entry closes it.
            _ = Send(key, Write(key.Fresh(chance), isWriteBack: false));
        }

        return replies.Result;
    }

    private Task<object> Send(HotKey key, ReplicaRequest request)
    {
        var asker = new Asker(replicas, key.History.Expect(request));
        replicas.Tell(request, asker);
        return asker.Reply.Task;
    }

    /// <summary>Checks the answer on the replica's thread, so that the next request is already held to it.</summary>
    private sealed class Asker(IActorRef owner, Action<object> check) : ReplyRef
    {
        public TaskCompletionSource<object> Reply { get; } = new();

        protected override IActorRef Owner => owner;

        protected override void OnMessage(object message, IActorRef? sender)
        {
            check(message);
            Reply.SetResult(message);
        }
    }
}
