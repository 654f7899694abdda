using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Buffered;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Buffered;

/// <summary>The test plays the replica and the asker.</summary>
public sealed class RowLoaderTests : ActorTest
{
    private readonly MemoryTable _table = new();
    private readonly RowCache _rows = new(1 << 20);
    private readonly Backlog _backlog = new();
    private readonly IActorRef _loader;

    public RowLoaderTests()
        : base(TestConfig.Local)
    {
        using var writer = _table.OpenWriter();
        writer.Merge([.. Enumerable.Range(0, 100).Select(i => Put($"k{i}", i + 1))]);
        _loader = Sys.ActorOf(Props.Create(() => new RowLoader(_table.OpenReader, 8, _backlog)));
    }

    [Fact]
    public void Every_request_comes_back_with_its_row()
    {
        for (var i = 0; i < 120; i++)
            Load($"k{i}");

        for (var i = 0; i < 120; i++)
        {
            using var request = ExpectMsg<RowRequest>();
            Assert.Equal($"k{i}", request.Key.ToString());
            Assert.True(_rows.TryFind(request.Key, out var row));
            Assert.Equal(i < 100 ? Put($"k{i}", i + 1) : null, row);
        }

        AssertNothingWaits();
    }

    [Fact]
    public void A_damaged_row_fails_its_request_alone_with_a_reason_that_names_no_key()
    {
        _table.Damaged = Key.Of("k1");
        for (var i = 0; i < 3; i++)
            Load($"k{i}");

        var answers = ReceiveN(3);
        Assert.Equal(2, answers.OfType<RowRequest>().Count());
        Assert.Equal(EntryDamagedException.ForAsker, answers.OfType<ReplicaFailed>().Single().Reason);
        AssertNothingWaits();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Whatever_fails_the_asker_is_told_and_later_requests_are_served(bool isForeseen)
    {
        _table.ReadFault = isForeseen ? new EntryTableException("no disk") : new InvalidOperationException("no disk");
        Load("k1");
        Assert.Equal("no disk", ExpectMsg<ReplicaFailed>().Reason);

        _table.ReadFault = null;

        Load("k1");
        ExpectMsg<RowRequest>();
        AssertNothingWaits();
    }

    private void Load(string key)
    {
        _backlog.Add();
        _loader.Tell(new RowRequest(_rows, new ReadReplica(Key.Of(key)), TestActor, TestActor));
    }

    private void AssertNothingWaits() => AwaitAssert(() => Assert.Equal(0, _backlog.Waiting));
}
