using KvMessages;
using KvNode.Admin;
using KvNode.Requests;

namespace KvNode.Tests.Admin;

public sealed class KeyAnswersTests
{
    private const long Now = 10_000;

    private static readonly Key Key = Key.Of("k");
    private static readonly HashRing Ring = HashRing.Of("a:1", "b:1", "c:1", "d:1");
    private static readonly Entry Old = Entry.Put(Key, Version.Of(5_000, 0, 0), new byte[3]);
    private static readonly Entry Newer = Entry.Put(Key, Version.Of(6_000, 0, 0), new byte[4], expiresAt: Now + 1);
    private static readonly Entry Expired = Entry.Put(Key, Version.Of(6_000, 0, 0), new byte[4], expiresAt: Now);
    private static readonly Entry Deletion = Entry.Tombstone(Key, Version.Of(7_000, 0, 0));
    private static readonly Intent Intent = new(Slot: 1, Old.Version, Old.Version);

    public static TheoryData<string, object?[]> Table => new()
    {
        { "none*, none*", [null, null] },
        { "value 3 old*, value 3 old*", [Old, Old] },
        { "value 3 old, value 4 new*", [Old, Newer] },
        { "none, expired 4 new*", [null, Expired] },
        { "tombstone deleted*, value 4 new", [Deletion, Newer] },
        { "tombstone deleted*, value 4 new", [Deletion.WithIntent(Intent), Newer.WithIntent(Intent)] },
        { "unknown (disk full), value 3 old*", ["disk full", Old] },
        { "unknown (it is down), unknown (disk full)", [new NotAsked("it is down"), "disk full"] },
        { "unknown (no answer), none*", ["no answer", null] },
        { "none, none, value 3 old*", [null, null, Old] },
        { "value 3 old*, none, value 3 old*", [Old, null, null, Old] },
    };

    /// <summary>A key with two replicas; those on the third and fourth node are there by a write to more.</summary>
    [Theory]
    [MemberData(nameof(Table))]
    public void What_each_replica_holds_is_shown_and_which_is_the_newest(string expected, object?[] held)
    {
        var answers = new KeyAnswers(Key, Ring, from: 2);
        for (var position = 0; position < Ring.Members.Length; position++)
        {
            Assert.False(answers.IsComplete);
            answers.Add(position, ReplyOf(held.ElementAtOrDefault(position)));
        }

        var report = answers.Report(Now);

        Assert.True(answers.IsComplete);
        Assert.Equal(("k", Key.Partition), (report.Key, report.Partition));
        Assert.Equal(expected, string.Join(", ", report.Replicas.Select(Text)));
    }

    [Fact]
    public void Replicas_stand_in_the_order_of_the_preference_list_and_those_that_are_silent_are_given_up()
    {
        var answers = new KeyAnswers(Key, Ring, from: 3);
        answers.Add(1, new Held(Old));
        answers.GiveUp("no answer within 5 ms");
        answers.Add(0, new Held(Newer));

        var replicas = answers.Report(Now).Replicas;

        Assert.Equal(Ring.Replicas(Key, 3).ToString(), string.Join(", ", replicas.Select(replica => replica.Node)));
        Assert.Equal(["no answer within 5 ms", null, "no answer within 5 ms"], replicas.Select(r => r.Reason));
        Assert.Equal((5_000L, null), (replicas[1].WrittenAt, replicas[1].ExpiresAt));
    }

    [Fact]
    public void A_lifted_entry_shows_its_tag_and_the_time_of_its_write()
    {
        var answers = new KeyAnswers(Key, Ring, from: 2);
        answers.Add(0, new Held(Old.Lift(Newer.Version)));
        answers.Add(1, new Held(Old));

        Assert.Equal(
            [($"{Newer.Version}", $"{Old.Version}", 5_000), ($"{Old.Version}", null, 5_000)],
            answers.Report(Now).Replicas.Select(replica => (replica.Version, replica.Tag, replica.WrittenAt)));
    }

    private static ReplicaReply ReplyOf(object? held) => held switch
    {
        ReplicaReply reply => reply,
        string reason => new ReplicaFailed(reason),
        _ => new Held((Entry?)held),
    };

    private static string Text(KvMessages.Admin.ReplicaReport replica)
    {
        var version = replica.Version switch
        {
            null => "",
            var some when some == Old.Version.ToString() => " old",
            var some when some == Newer.Version.ToString() => " new",
            _ => " deleted",
        };
        var reason = replica.Reason is null ? "" : $" ({replica.Reason})";
        var size = replica.Size is null ? "" : $" {replica.Size}";
        return $"{replica.State}{size}{version}{reason}{(replica.IsNewest ? "*" : "")}";
    }
}
