using KvMessages;
using KvNode.Clock;
using KvNode.Requests;
using KvNode.Tests.Clock;

namespace KvNode.Tests.Requests;

public sealed class PlainReadTests : ActorTest
{
    private static readonly Entry Value = Entry.Put(Stage.Key, Version.Of(5, 0, 0), new byte[1]);

    private readonly Host _host = new();

    [Theory]
    [InlineData(0.1, 2, 300, true)]
    [InlineData(0.1, 2, 100, false)]
    [InlineData(0.1, 1, 300, false)]
    [InlineData(0, 2, 300, false)]
    public void Only_a_slow_write_back_is_hedged_when_the_budget_is_used_up(
        double budget, int answers, int milliseconds, bool isHedged)
    {
        var read = StartWithSpent(budget);
        for (var replica = 0; replica < answers; replica++)
            read.OnAnswer(new ReplicaAnswer(1, replica, new Held(replica == 0 ? null : Value)));

        _host.Now = TimeSpan.FromMilliseconds(milliseconds);
        read.OnHedgeDue();
        read.OnAnswer(new ReplicaAnswer(1, 2, new Held(Value)));

        Assert.Equal((isHedged, isHedged), (_host.Asked.Contains(2), _host.Reply is Found));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(2, true)]
    public void A_read_of_a_large_value_earns_its_hedge_only_if_the_first_replica_stays_silent(int other, bool earns)
    {
        var large = new Held(Entry.Put(Stage.Key, Value.Version, new byte[1 << 20]));
        var read = StartWithSpent(budget: 1);
        read.OnHedgeDue();

        read.OnAnswer(new ReplicaAnswer(1, 1, large));
        read.OnAnswer(new ReplicaAnswer(1, other, large));

        Assert.IsType<Found>(_host.Reply);
        Assert.Equal(earns, _host.Extra.TryHedge());
    }

    [Fact]
    public void A_value_that_expires_while_the_answers_are_under_way_is_found()
    {
        var time = new ManualTime();
        var usual = new Stage(this).Replication;
        using var clock = new HybridClock(time, new MemoryCeiling(), 0, new(Stage.Deadline, Stage.Deadline));
        var replication = new Replication(usual.Peers, clock, usual.Settings, time) { Hints = usual.Hints };
        var expiring = new Held(Entry.Put(Stage.Key, Value.Version, Value.Value, time.Milliseconds + 1));
        var read = Start(replication);

        time.Milliseconds += 400;
        read.OnAnswer(new ReplicaAnswer(1, 0, expiring));
        read.OnAnswer(new ReplicaAnswer(1, 1, expiring));

        Assert.IsType<Found>(_host.Reply);
    }

    [Fact]
    public void An_answer_from_before_a_move_does_not_count_after_it()
    {
        var read = Start(new Stage(this).Replication);
        read.OnAnswer(new ReplicaAnswer(1, 0, NotAsked.Moved));

        read.OnAnswer(new ReplicaAnswer(1, 1, new Held(null)));
        read.OnAnswer(new ReplicaAnswer(_host.Round, 0, new Held(null)));
        Assert.Null(_host.Reply);

        read.OnAnswer(new ReplicaAnswer(_host.Round, 1, new Held(null)));
        Assert.IsType<NotFound>(_host.Reply);
    }

    private PlainRead StartWithSpent(double budget)
    {
        var usual = new Stage(this).Replication;
        var settings = usual.Settings with { Reads = Stage.Reads with { Budget = budget } };
        var replication = new Replication(usual.Peers, usual.Clock, settings, new ManualTime()) { Hints = usual.Hints };
        for (var i = 0; i < ExtraAsks.Most; i++)
            replication.Extra.TryHedge();
        return Start(replication);
    }

    private PlainRead Start(Replication replication)
    {
        _host.Replication = replication;
        var read = new PlainRead(_host, until: _host.Request.Timeout);
        read.Start();
        return read;
    }

    private sealed class Host : IReadHost
    {
        public Replication Replication { get; set; } = null!;

        public ClientRequest Request { get; } = new GetEntity(Stage.Key, new Quorum(2, 3), TimeSpan.FromSeconds(2));

        public Quorum Quorum => Request.Quorum;

        public ulong RingVersion => Replication.Ring.Version;

        public ReplicationSettings Settings => Replication.Settings;

        public ExtraAsks Extra => Replication.Extra;

        public bool Insists => false;

        public Version ExpectedHere => Version.None;

        public long ExpiryTime => Replication.Clock.Expiry.Now;

        public TimeSpan OwnMedian => TimeSpan.Zero;

        public TimeSpan Now { get; set; }

        public List<int> Asked { get; } = [];

        public ClientReply? Reply { get; private set; }

        /// <summary>That of the last request.</summary>
        public int Round { get; private set; }

        public TimeSpan Percentile95Of(int replica) => TimeSpan.Zero;

        public string NameOf(int replica) => Transcript.Letters([replica]);

        public void Observe(Version seen) => Replication.Clock.TryObserve(seen);

        public void Renew()
        {
        }

        public void Ask(int round, int replica, ReplicaRequest request)
        {
            Round = round;
            Asked.Add(replica);
        }

        public void Answer(ClientReply reply) => Reply = reply;

        public void ScheduleHedge(TimeSpan due)
        {
        }

        public void ScheduleDeadline()
        {
        }
    }
}
