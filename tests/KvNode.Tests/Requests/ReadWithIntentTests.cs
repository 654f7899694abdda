using KvMessages;
using KvNode.Requests;

namespace KvNode.Tests.Requests;

/// <summary>Reads of a key with an intent.</summary>
public sealed class ReadWithIntentTests : ActorTest
{
    private static readonly Quorum Majority = new(2, 3);
    private static readonly Version Old = Version.Of(5, 0, 0);

    private static readonly Dictionary<string, Entry> Entries = new()
    {
        ["value"] = Entry.Put(Stage.Key, Old, new byte[1]),
        ["expired"] = Entry.Put(Stage.Key, Old, new byte[1], expiresAt: 9),
        ["absent"] = Entry.Tombstone(Stage.Key, Old),
    };

    private readonly Stage _stage;

    public ReadWithIntentTests()
    {
        _stage = new Stage(this);
        _stage.Replication.Intents = new ProbeResolver(TestActor);
        _stage.Peers.FindOther("c:1")!.Lost("connection refused");
    }

    [Theory]
    [InlineData("value")]
    [InlineData("expired")]
    [InlineData("absent")]
    public void A_quorum_read_answers_only_with_the_outcome_of_the_intent(string entry)
    {
        Start(new GetEntity(Stage.Key, Majority, Stage.Deadline));
        Hold(ProbeResolver.WithIntent(Entries[entry]), "a:1", "b:1");
        var committed = new Found(Entry.Put(Stage.Key, Version.Of(7, 0, 0), new byte[2]), 2, 3);

        ExpectMsg<PassedOn>().Answer(committed);

        Assert.Same(committed, _stage.Client.ExpectMsg<ClientReply>());
    }

    [Theory]
    [InlineData("value", typeof(Found))]
    [InlineData("absent", typeof(NotFound))]
    public void A_read_below_a_majority_ignores_the_intent(string entry, Type reply)
    {
        Start(new GetEntity(Stage.Key, new Quorum(1, 3), Stage.Deadline));

        Hold(ProbeResolver.WithIntent(Entries[entry]), "a:1");

        Assert.IsType(reply, _stage.Client.ExpectMsg<ClientReply>());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_step_gets_the_entry_as_it_is_stored(bool hasIntent)
    {
        var held = hasIntent ? ProbeResolver.WithIntent(Entries["absent"]) : Entries["absent"];
        Start(new GetEntity(Stage.Key, Majority, Stage.Deadline) { IsStep = true });

        Hold(held, "a:1", "b:1");

        Assert.Same(held, _stage.Client.ExpectMsg<Stored>().Entry);
    }

    private void Start(GetEntity get) =>
        Sys.ActorOf(SingleCoordinator.Props(new RunningRead(get, _stage.Client.Ref, _stage.Replication)));

    private void Hold(Entry entry, params string[] replicas)
    {
        foreach (var replica in replicas.Select(_stage.ProbeOf))
        {
            replica.ExpectMsg<ReadReplica>();
            replica.Reply(new Held(entry));
        }
    }
}
