using KvMessages;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Watches;

/// <summary>What a stream makes of intents that are set on absent keys, and removed again.</summary>
public sealed class AbsentKeyTests
{
    private static readonly Intent Intent = new(0, V(1), V(1));

    /// <summary>The first intent of a key without a row.</summary>
    private static readonly Entry First = Tombstone("k", 10).WithIntent(Intent);

    private readonly ModelRing _ring = new();

    [Fact]
    public void Aborted_intents_of_a_key_that_never_existed_are_no_events_however_soon_they_are_read()
    {
        var host = Synced();
        _ring.Commit(First);
        Assert.Equal("", host.Run());
        _ring.Commit(Removed(First, 11));
        Assert.Equal("", host.Run());

        var again = Removed(First, 11).Lift(V(12)).WithIntent(Intent);
        _ring.Commit(again);
        _ring.Commit(Removed(again, 13));

        Assert.Equal("", host.Run());
        Assert.Equal("synced", ModelHost.Stream(_ring, host.Tokens[0]).Run());
    }

    [Fact]
    public void A_new_stream_tells_of_no_intent_on_an_absent_key_nor_of_its_removal()
    {
        var carrier = Tombstone("k", 5).Lift(V(10)).WithIntent(Intent);
        _ring.Commit(carrier);
        var host = Synced();

        _ring.Commit(Removed(carrier, 11));

        Assert.Equal("", host.Run());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_deletion_is_told_although_an_intent_has_replaced_its_tombstone(bool isTombstoneStored)
    {
        var host = Synced();
        _ring.Commit(Put("k", 1));
        Assert.Equal("k=1 synced", host.Run());

        if (isTombstoneStored)
            _ring.Commit(Tombstone("k", 2));
        _ring.Commit(Tombstone("k", 2).Lift(V(3)).WithIntent(Intent));

        Assert.Equal("-k synced", host.Run());
    }

    [Fact]
    public void A_deletion_is_told_although_the_read_for_an_intent_has_found_it_first()
    {
        var host = Synced();
        _ring.Commit(First);
        host.Poll();
        _ring.Commit(Put("k", 19));
        _ring.Commit(Tombstone("k", 20));

        Assert.Equal("-k synced", host.Run());
    }

    [Fact]
    public void An_expiry_is_told_although_only_a_replica_that_has_missed_the_value_reports_it()
    {
        var host = Synced();
        var created = Put("k", 10, expiresAt: 900).Lift(V(11));
        _ring.Commit(First);
        _ring.Commit(created, 0, 1);
        Assert.Equal("k=10 synced", host.Run());

        _ring.Commit(created.Expire(), 2);
        // The read's write-back reaches a second replica, whose report is lost.
        host.Meanwhile = () => _ring.Down[0] = new("is down");

        Assert.Contains("-k", host.Run().Split());
    }

    private static Version V(int number) => Version.Of(number, 0, 0);

    private static Entry Removed(Entry carrier, int ballot) => carrier.Lift(V(ballot)).WithoutIntent();

    private ModelHost Synced()
    {
        var host = ModelHost.Stream(_ring);
        Assert.Equal("reset synced", host.Run());
        return host;
    }
}
