using System.Diagnostics.Metrics;
using KvMessages.Replica;

namespace KvSimulation.Tests.Transactions;

/// <summary>
/// Clients of five nodes write one key until all send their transactions to its target. Each transaction also puts a
/// receipt, which tells whether it has applied.
/// </summary>
public sealed class ForwardingTests
{
    private static readonly Key Hot = Key.Of("hot/a");
    private static readonly Quorum Majority = Quorum.Majority(3);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>A silent peer is called down after a second, and a probe's interval or two.</summary>
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(2);

    [SimulatedFact]
    public void Rivals_meet_on_one_node_until_only_one_of_them_is_left()
    {
        // The process may have run other tests, whose nodes must not be counted.
        DeadMeters.Dispose();
        using var story = new Story();

        Assert.Equal(4, story.ForwardsOf(story.WriteOnAll));
        for (var end = story.World.Now + TimeSpan.FromSeconds(4.1); story.World.Now < end;)
        {
            story.Await<Committed>(story.Write(story.Origin));
            story.World.RunFor(TimeSpan.FromMilliseconds(200));
        }

        Assert.Equal(0, story.ForwardsOf(() => story.Await<Committed>(story.Write(story.Origin))));
        Assert.Equal(story.Writes, Total("kv.transactions"));
        Assert.Equal(story.Sent<ForwardTransaction>(), Total("kv.transaction.forwards"));
    }

    [SimulatedFact]
    public void A_burst_that_came_before_any_rival_was_known_is_forwarded_and_counts_once()
    {
        using var story = new Story();
        var add = new TransactionOperation(TransactionVerb.Add, Key.Of("hot/counter")) { By = 1 };
        var delay = TimeSpan.FromMilliseconds(5);
        story.World.Network.Conditions = new() { Delay = (delay, delay) };

        var forwards = story.ForwardsOf(() => story.Others
            .SelectMany(machine => Enumerable.Range(0, 10).Select(_ => Ask(machine, add))).ToList()
            .ForEach(reply => story.Await<Committed>(reply)));

        // The node that wins the key at first may meet no rival.
        Assert.InRange(forwards, 3 * 9, 4 * 10);
        Assert.Equal("40"u8, story.Await<Found>(story.Get(add.Key)).Entry.Value.Span);
    }

    [SimulatedFact]
    public void A_forward_that_arrives_twice_is_answered_once()
    {
        using var story = new Story();
        story.World.Network.Link(story.Origin.Hardware, story.Target.Hardware).Conditions = new() { Duplication = 1 };

        Assert.Equal(1, story.ForwardsOf(() => story.Await<Committed>(story.Write(story.Origin))));

        story.World.RunFor(Detection);
        Assert.Equal(story.Sent<ForwardTransaction>(), story.Sent<ForwardAnswered>());
    }

    [SimulatedFact]
    public void A_hung_target_is_given_up_when_it_is_called_down_and_applies_nothing_after_the_timeout()
    {
        using var story = new Story();
        story.Target.Hardware.Pause();
        var (write, receipt, read) = (story.Write(story.Origin), story.LastReceipt, story.Read());

        Assert.True(story.World.RunUntil(() => write.IsCompleted && read.IsCompleted, Detection), "they still wait");

        Assert.True(story.Await<NotEnoughReplicas>(write).OutcomeUnknown);
        story.Await<Committed>(read);
        story.WriteOn(story.Others);
        story.World.RunFor(Timeout);
        story.Target.Hardware.Resume();
        story.World.RunFor(Detection);
        story.Await<NotFound>(story.Get(receipt));
    }

    [SimulatedFact]
    public void The_next_owner_takes_the_place_of_a_killed_target()
    {
        using var story = new Story();
        var write = story.Write(story.Origin);
        story.AwaitArrival();

        story.Target.Kill(downFor: TimeSpan.FromHours(1));

        Assert.True(story.World.RunUntil(() => write.IsCompleted, Detection), "it still waits");
        Assert.True(story.Await<NotEnoughReplicas>(write).OutcomeUnknown);
        story.World.RunFor(TimeSpan.FromMilliseconds(100));
        Assert.Equal(3, story.ForwardsOf(() => story.WriteOn(story.Others)));
    }

    [SimulatedFact]
    public void A_write_whose_answer_is_lost_is_unknown_and_not_repeated()
    {
        using var story = new Story();
        story.World.Network.Link(story.Target.Hardware, story.Origin.Hardware).Conditions = new() { Loss = 1 };

        Assert.True(story.Await<NotEnoughReplicas>(story.Write(story.Origin)).OutcomeUnknown);

        story.World.Network.HealAll();
        story.Await<Found>(story.Get(story.LastReceipt));
    }

    [SimulatedFact]
    public void A_stopping_target_finishes_what_it_has_taken_and_declines_the_rest()
    {
        using var story = new Story();
        var delay = TimeSpan.FromMilliseconds(10);
        story.World.Network.Conditions = new() { Delay = (delay, delay) };
        var taken = story.Write(story.Origin);
        story.AwaitArrival();

        story.Target.Stop(downFor: TimeSpan.FromHours(1));
        var declined = story.Write(story.Origin);

        story.Await<Committed>(taken);
        story.Await<Committed>(declined);
        Assert.Equal(1, story.Declines);
    }

    [SimulatedFact]
    public void Large_values_stay_at_the_origin()
    {
        using var story = new Story();
        var large = new TransactionOperation(TransactionVerb.Put, Hot) { Value = new byte[100_000] };

        Assert.Equal(0, story.ForwardsOf(() => story.Await<Committed>(Ask(story.Origin, large))));

        Assert.Equal(100_000, story.Await<Committed>(story.Read()).Results[0]!.Value.Length);
        Assert.Equal(1, story.Declines);
    }

    private static Task<ClientReply> Ask(Machine machine, params TransactionOperation[] operations) =>
        machine.Ask(new TransactionRequest(operations, Majority, Timeout));

    /// <summary>Over all nodes and outcomes.</summary>
    private static long Total(string metric)
    {
        var total = 0L;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument.Name == metric)
                self.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<long>((_, count, _, _) => total += count);
        listener.Start();
        listener.RecordObservableInstruments();
        return total;
    }

    private sealed class Story : IDisposable
    {
        private readonly MeteredRing _ring = new(nodes: 5);
        private readonly List<object> _sent = [];

        public Story()
        {
            var home = _ring.Ring.Replicas(Key.Of("hot"), from: 3)[0];
            Target = _ring.Machines.Single(machine => machine.Address == home.Address);
            Others = [.. _ring.Machines.Where(machine => machine != Target)];
            World.Network.Sent = new MessageTally(new Tally(), _sent.Add).Sent;
            // The first transaction raises the ring's level, and the probes then carry each node's offer.
            Await<Committed>(Write(Target));
            World.RunFor(Detection);
            for (var round = 0; ForwardsOf(WriteOnAll) < Others.Count; round++)
                Assert.True(round < 20, "the rivals have not met on one node");
        }

        public SimulationWorld World => _ring.World;

        public Machine Target { get; }

        public IReadOnlyList<Machine> Others { get; }

        public Machine Origin => Others[0];

        public int Writes { get; private set; }

        public Key LastReceipt => Key.Of($"receipt/{Writes}");

        public int Declines => _sent.Count(message => message is ForwardAnswered { Reply: null });

        public int Sent<T>() => _sent.OfType<T>().Count();

        public int ForwardsOf(Action action)
        {
            var before = Sent<ForwardTransaction>();
            action();
            return Sent<ForwardTransaction>() - before;
        }

        public Task<ClientReply> Write(Machine machine)
        {
            Writes++;
            var receipt = new TransactionOperation(TransactionVerb.Put, LastReceipt) { Condition = Condition.Absent };
            return Ask(machine, new TransactionOperation(TransactionVerb.Put, Hot), receipt);
        }

        public void WriteOnAll() => WriteOn(_ring.Machines);

        public void WriteOn(IEnumerable<Machine> machines) =>
            machines.Select(Write).ToList().ForEach(reply => Await<Committed>(reply));

        public Task<ClientReply> Read() => Ask(Origin, new TransactionOperation(TransactionVerb.Get, Hot));

        public Task<ClientReply> Get(Key key) => Others[^1].Ask(new GetEntity(key, Majority, Timeout));

        public T Await<T>(Task<ClientReply> reply) => _ring.Await<T>(reply);

        /// <summary>Waits until the target works on the last write.</summary>
        public void AwaitArrival()
        {
            var receipt = LastReceipt;
            _ring.Await(
                () => _sent.Exists(message => message is PrepareReplica prepare && prepare.Key.Equals(receipt)),
                "the target has not begun");
        }

        public void Dispose() => _ring.Dispose();
    }
}
