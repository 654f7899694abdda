using KvMessages;
using KvNode.Health;
using KvNode.Replica;
using KvNode.Storage;

namespace KvNode.Tests.Health;

public sealed class ReadProberTests : ActorTest
{
    private readonly MemoryTable _table = new();
    private readonly FailedLookup _failed = new();
    private readonly IActorRef _prober;

    public ReadProberTests()
        : base(TestConfig.Local) => _prober = Sys.ActorOf(Props.Create(() => new ReadProber(_table, _failed)));

    [Fact]
    public void A_probe_fails_with_whatever_the_table_throws_and_succeeds_afterwards()
    {
        _table.ReadFault = new EntryTableException("input/output error");
        Assert.Equal("input/output error", Probe());

        _table.ReadFault = new InvalidOperationException("a bug of a custom table");
        Assert.Equal("a bug of a custom table", Probe());

        _table.ReadFault = null;
        Assert.Null(Probe());
    }

    [Fact]
    public void A_probe_repeats_the_lookup_that_has_failed_but_takes_damage_for_no_failure()
    {
        _table.Damaged = Key.Of("damaged");
        _failed.Note(_table.Damaged);

        Assert.Null(Probe());
        Assert.Null(_failed.Take());
    }

    private string? Probe()
    {
        _prober.Tell(new StorageProbe(ProbeKind.Read, TestActor, 0), ActorRefs.NoSender);
        return ExpectMsg<ProbeResult>().Failure;
    }
}
