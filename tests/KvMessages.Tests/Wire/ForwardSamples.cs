using KvMessages.Client;

namespace KvMessages.Tests.Wire;

/// <summary>The <see cref="Samples"/> of forwarded transactions.</summary>
internal static class ForwardSamples
{
    private static readonly Version Tag = Version.Of(1_700_000_000_000, 5, 2);
    private static readonly Version Ballot = Version.Of(1_700_000_001_000, 0, 1);
    private static readonly byte[] Value = [.. "value1"u8];

    public static ForwardTransaction Request { get; } = new(
    [
        Of(TransactionVerb.Get, "a"),
        Of(TransactionVerb.Check, "b") with { Condition = Condition.Match(Tag, Ballot) },
        Of(TransactionVerb.Check, "c") with { Condition = Condition.Match() },
        Of(TransactionVerb.Check, "d") with { Condition = Condition.NoneMatch(Tag) },
        Of(TransactionVerb.Check, "e") with { IfValue = ReadOnlyMemory<byte>.Empty },
        Of(TransactionVerb.Put, "f") with { Value = Value, Condition = Condition.Absent, TimeToLive = 60_000 },
        Of(TransactionVerb.Put, "g") with { IfValue = new ReadOnlyMemory<byte>(Value), ExpiresAt = 1_700_000_060_000 },
        Of(TransactionVerb.Delete, "h") with { Condition = Condition.Present },
        Of(TransactionVerb.Add, "i") with { By = long.MinValue, Bounds = new(Min: 0, Max: null) },
        Of(TransactionVerb.Add, "j") with { By = 1, Bounds = new(Min: -5, Max: long.MaxValue) },
    ])
    {
        Origin = 0x0000000211223344,
        Number = 300,
        TargetRun = 77,
        Until = TimeSpan.FromDays(400),
        MaxResultSize = 60_000,
        Ring = 0x8877665544332211,
    };

    public static ForwardAnswered Committed { get; } = new(
        new Committed(
            [
                null, Entry.Put(Key.Of("b"), Tag, Value, expiresAt: 1_700_000_060_000).Lift(Ballot), null,
                Entry.Tombstone(Key.Of("d"), Ballot), Entry.Put(Key.Of("e"), Ballot, "-7"u8.ToArray()),
            ],
            Acks: 2, From: 3)
        {
            Untagged = [4],
        },
        Contested: [0, 4]);

    public static ForwardAnswered Refused { get; } = new(new TransactionRefused(1, Tag, 2, 3), [1]);

    public static ForwardAnswered RefusedAsAbsent { get; } = new(new TransactionRefused(0, Tag: null, 2, 3), []);

    public static ForwardAnswered NotAdded { get; } =
        new(new TransactionNotAdded(8, new NotAdded(AddRefusal.OutOfBounds, 2, 3) { Value = -1 }), []);

    public static ForwardAnswered Unknown { get; } =
        new(new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: true, "committing"), []);

    public static void AssertSame(ForwardTransaction expected, ForwardTransaction actual)
    {
        Assert.Equal(expected.Operations.Select(PartsOf), actual.Operations.Select(PartsOf));
        Assert.Equal(expected, actual with { Operations = expected.Operations });
    }

    public static void AssertSame(ForwardAnswered expected, ForwardAnswered actual)
    {
        Assert.Equal(expected.Contested, actual.Contested);
        if (expected.Reply is Committed sent && actual.Reply is Committed taken)
        {
            Assert.Equal(sent.Results.Select(PartsOf), taken.Results.Select(PartsOf));
            Assert.Equal(sent.Untagged, taken.Untagged);
            Assert.Equal(sent, taken with { Results = sent.Results, Untagged = sent.Untagged });
        }
        else
        {
            Assert.Equal(expected.Reply, actual.Reply);
        }
    }

    private static TransactionOperation Of(TransactionVerb verb, string key) => new(verb, Key.Of(key));

    private static (Entry?, Version?) PartsOf(Entry? entry) => (entry, entry?.Tag);

    /// <summary>A record compares its bytes and its condition by reference.</summary>
    private static (TransactionOperation, string, string?, string?) PartsOf(TransactionOperation operation) => (
        operation with { Value = default, IfValue = null, Condition = null },
        Convert.ToHexString(operation.Value.Span),
        operation.IfValue is { } expected ? Convert.ToHexString(expected.Span) : null,
        operation.Condition?.ToString());
}
