using Akka.TestKit;
using KvMessages;
using KvNode.Storage.Buffered;

namespace KvNode.Tests.Storage.Buffered;

public sealed class RowLoadersTests : ActorTest
{
    private const int Few = 3;

    private readonly (TestProbe Probe, Backlog Backlog)[] _loaders;
    private readonly RowLoaders _all;

    public RowLoadersTests()
        : base(TestConfig.Local)
    {
        _loaders = [.. Enumerable.Range(0, 3).Select(_ => (CreateTestProbe(), new Backlog()))];
        _all = new RowLoaders([.. _loaders.Select(loader => (loader.Probe.Ref, loader.Backlog))], Few);
    }

    [Theory]
    [InlineData(1, "1 0 0")]
    [InlineData(3, "3 0 0")]
    [InlineData(4, "3 1 0")]
    [InlineData(8, "3 3 2")]
    [InlineData(9, "3 3 3")]
    [InlineData(10, "4 3 3")]
    [InlineData(14, "5 5 4")]
    public void Another_loader_is_asked_when_those_before_it_have_much_to_do(int requests, string shares)
    {
        Load(requests);

        Assert.Equal(shares, string.Join(' ', _loaders.Select(loader => loader.Backlog.Waiting)));
        foreach (var (probe, backlog) in _loaders)
        {
            for (var i = 0; i < backlog.Waiting; i++)
                probe.ExpectMsg<RowRequest>();
        }
    }

    [Fact]
    public void A_loader_gets_requests_again_once_its_backlog_shrinks()
    {
        Load(2 * Few);
        _loaders[0].Backlog.Done(1);

        Load(1);

        Assert.Equal([Few, Few, 0], _loaders.Select(loader => loader.Backlog.Waiting));
    }

    private void Load(int requests)
    {
        var rows = new RowCache(1);
        for (var i = 0; i < requests; i++)
            _all.Load(new RowRequest(rows, new ReadReplica(Key.Of("k")), ActorRefs.Nobody, ActorRefs.Nobody));
    }
}
