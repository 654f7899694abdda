using KvNode.Membership;
using KvNode.Ranges;

namespace KvSimulation.Tests.Watches;

/// <summary>One stream, long polls and listings, on nine nodes in zones of two, four and three.</summary>
public sealed class ZoneWatchTests : IDisposable
{
    private const string Zones = "aabbbbccc";

    private readonly MeteredRing _ring = new(nodes: 9);
    private readonly Key[] _keys = MeteredRing.Keys(40);
    private readonly HashSet<Key> _copy = [];
    private IActorRef? _stream;
    private int _written;

    public void Dispose() => _ring.Dispose();

    [SimulatedFact]
    public void Watches_and_listings_go_on_while_zones_are_applied_and_one_hangs_or_dies()
    {
        var first = _ring.Await<WatchEvents>(_ring.Ask(new WatchPrefix(Key.Of("k"), null, MeteredRing.Timeout)));
        _stream = first.Stream;
        var zone = _ring.Machines.Where(machine => Zones[machine.Number] == 'c').ToList();

        GoOnAfter(() => { });
        GoOnAfter(SwitchToZones);
        _ring.Await(() => _ring.Machines.All(machine => !machine.Node!.Replication.Ring.IsMoving), "the move goes on");
        GoOnAfter(() => zone.ForEach(machine => machine.Hardware.Pause()));
        GoOnAfter(() => zone.ForEach(machine => machine.Hardware.Resume()));
        GoOnAfter(() => zone.ForEach(machine => machine.Kill(TimeSpan.FromHours(1))));

        Assert.Equal([2, 2, 4, 4, 4, 4, 3, 3, 3], Shares().Select(share => (int)Math.Round(1 / share)));
    }

    private IEnumerable<double> Shares() =>
        _ring.Ring.Members.Select(new KeyShares(_ring.Ring, _ring.Machines[0].Node!.Replication.Settings, 3).Of);

    private void SwitchToZones()
    {
        _ring.Machines[0].Change(new ApplyZones(
            _ring.Machines.ToDictionary(machine => machine.Address, machine => $"{Zones[machine.Number]}")));
        _ring.Await(() => _ring.Ring.IsZoned, "the ring has not switched");
        Assert.True(Shares().Sum() > 3, "the former owners have no share");
    }

    /// <summary>Writes eight more keys, half of which are polled from before the event.</summary>
    private void GoOnAfter(Action happen)
    {
        var keys = _keys[_written..(_written + 8)];
        var polls = keys[..4].Select(_ring.Poll).ToList();
        happen();
        var listed = _ring.List(limit: 100);
        polls.AddRange(keys[4..].Select(_ring.Poll));
        _ring.Put(ack: 2, keys);

        Assert.Equal(_keys[.._written], listed);
        Assert.Equal(keys, polls.ConvertAll(poll => _ring.Await<Found>(poll).Entry.Key));
        _written += keys.Length;
        AwaitSynced();
    }

    private void AwaitSynced()
    {
        var until = _ring.World.Now + MeteredRing.Timeout;
        IReadOnlyList<WatchEvent> events = [];
        while (_copy.Count < _written || events is not [.., WatchSynced])
        {
            Assert.True(_ring.World.Now < until, $"the stream is not synced, with {_copy.Count} of {_written} keys");
            events = _ring.Await<WatchEvents>(_ring.Ask(NextEvents.Instance, _stream)).Events;
            Assert.DoesNotContain(events, item => item is WatchReset or WatchDelete);
            _copy.UnionWith(events.OfType<WatchPut>().Select(put => put.Entry.Key));
        }
    }
}
