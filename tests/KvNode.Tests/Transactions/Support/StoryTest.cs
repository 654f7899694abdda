using KvMessages;

namespace KvNode.Tests.Transactions;

/// <summary>Interleaves procedures on a ring that begins with <c>a=0 b=0</c>.</summary>
public abstract class StoryTest
{
    protected StoryTest()
    {
        Write("a", "0");
        Write("b", "0");
    }

    private protected static TimeSpan Patience => RegisterNode.Patience;

    private protected RegisterRing Ring { get; } = new();

    /// <summary>Runs the transactions that write.</summary>
    private protected RegisterNode Coordinator => Ring.Nodes[0];

    /// <summary>Runs everything else.</summary>
    private protected RegisterNode Other => Ring.Nodes[1];

    /// <summary>What a node backup or a local range has, which ignore intents.</summary>
    private protected string LocalRows =>
        Texts.Pairs(Ring.Rows.Where(row => !row.Key.IsHidden && row.IsLiveAt(Ring.ExpiryTime)));

    private protected static TransactionOperation Get(string key) => new(TransactionVerb.Get, Key.Of(key));

    private protected static TransactionOperation Delete(string key) => new(TransactionVerb.Delete, Key.Of(key));

    private protected static TransactionOperation Put(string key, string value) =>
        new(TransactionVerb.Put, Key.Of(key)) { Value = Texts.Bytes(value) };

    private protected static TransactionOperation Change(string key, string from, string to) =>
        Put(key, to) with { IfValue = Texts.Bytes(from) };

    private protected static TransactionOperation Check(string key, string value) =>
        new(TransactionVerb.Check, Key.Of(key)) { IfValue = Texts.Bytes(value) };

    private protected static TransactionOperation Add(string key, long by, long? min = null, long? max = null) =>
        new(TransactionVerb.Add, Key.Of(key)) { By = by, Bounds = (min ?? max) is null ? null : new(min, max) };

    private protected static TransactionRequest Request(params TransactionOperation[] operations) =>
        new(operations, RegisterRing.Majority, Patience);

    /// <summary>Transactions that have arrived at the coordinator, in this order.</summary>
    private protected Crowd Together(params TransactionRequest[] requests) =>
        requests.Aggregate(new Crowd(Coordinator), (crowd, request) => crowd.With(request));

    private protected Procedure Begin(params TransactionOperation[] operations) => Coordinator.Transact(operations);

    private protected Procedure PutBoth(string value) => Begin(Put("a", value), Put("b", value));

    private protected Procedure Audit() => Other.Transact(Get("a"), Get("b"));

    private protected Procedure Read(string key) => Other.Send(new GetEntity(Key.Of(key), default, Patience));

    private protected Procedure PutIf(Condition condition, string key, string value) =>
        Other.Send(PlainPut(key, value) with { Condition = condition });

    /// <returns>Its tag.</returns>
    private protected Version Write(string key, string value) =>
        Assert.IsType<Written>(Ring.Apply(PlainPut(key, value))).Version;

    private protected Version TagOf(string key) => Ring.Row(Key.Of(key))!.Tag;

    /// <summary>No intent is left, no commit, and no busy slot.</summary>
    private protected void AssertClean()
    {
        Assert.All(Ring.Rows, row => Assert.Null(row.Intent));
        Assert.DoesNotContain(Ring.Rows, row => HiddenKeys.IsSlot(row.Key) && !row.Value.IsEmpty);
        Assert.All(Ring.Nodes, node => Assert.Equal(0, node.Slots.Busy));
    }

    private static PutEntity PlainPut(string key, string value) =>
        new(Key.Of(key), default, Patience, Texts.Bytes(value), null);
}
