using KvHistory;

namespace KvSimulation.Leases;

/// <summary>
/// Plays short stories, each on a key of its own. In most, a client takes a lease and renews it, while rivals read it
/// and try to take it. In the others, a client gives up a write at its deadline, and repeats it through another node.
/// </summary>
internal sealed class LeaseStories(SimulationWorld world, LeasePlan plan, LeaseClient client, RingTimeBounds bounds)
{
    private const int Rivals = 3;
    private const int Repeats = 3;

    private static readonly TimeSpan Deadline = TimeSpan.FromMilliseconds(500);

    private readonly SimulationRandom _chance = world.Random("lease stories");
    private readonly List<string> _keys = [];
    private readonly TimeSpan _end = world.Now + plan.Length;
    private int _values;

    public void Begin(int node)
    {
        _keys.Add($"key{_keys.Count}");
        if (_chance.Chance(0.3))
            SendDeadline(_keys[^1], node);
        else
            TakeLease(_keys[^1], node);
    }

    /// <summary>Shows what the late writes have replaced, and which of the long leases are left.</summary>
    public void ReadAll(Action<Operation> done)
    {
        foreach (var (number, key) in _keys.Index())
        {
            world.After(
                number * TimeSpan.FromMilliseconds(10),
                () => client.Send(new LeaseCall(OperationKind.Get, key, AnyNode()), done));
        }
    }

    /// <summary>Learns the time from a batch that is too late, and then sends one that is not.</summary>
    public void SendInTime(int node, Action<Operation> done) => client.Send(
        Put($"last{node}", node) with { NotAfter = 0 },
        late => client.Send(Put(late.Key, node) with { NotAfter = After(LeaseCall.Timeout) }, done));

    private void TakeLease(string key, int node)
    {
        var life = _chance.Chance(0.15) ? Seconds(600, 7200) : Seconds(0.3, 1.5);
        var take = Put(key, node) with
        {
            Condition = _chance.Chance(0.75) ? Precondition.Absent : null,
            TimeToLive = life,
            IsInTransaction = _chance.Chance(0.2),
        };
        client.Send(take, taken =>
        {
            Renew(taken, take, life);
            for (var rival = 0; rival < Rivals; rival++)
                Later(_chance.Between(TimeSpan.Zero, rival == 0 ? life / 8 : 1.3 * life), () => Contend(take));
        });
    }

    /// <summary>Some renewals come too late, and some holders release the lease or just leave.</summary>
    private void Renew(Operation held, LeaseCall taken, TimeSpan life)
    {
        if (!held.IsAcknowledged || _chance.Chance(0.25))
            return;
        var next = Seconds(0.5, 3);
        var call = _chance.Next(8) switch
        {
            0 => new LeaseCall(OperationKind.Delete, held.Key, AnyNode()),
            < 5 => new LeaseCall(OperationKind.Expire, held.Key, AnyNode()) { TimeToLive = next },
            _ => Put(held.Key, AnyNode()) with { TimeToLive = next, IsInTransaction = _chance.Chance(0.3) },
        };
        var delay = _chance.Between(0.4 * life, 1.1 * life);
        // If this rival is slow, it has the old value in hand while that expires.
        Later(delay - Seconds(0.02, 0.1), () => Contend(taken));
        Later(delay, () => client.Send(
            call with { Condition = Precondition.Match(held.Version!.Value) },
            renewed =>
            {
                if (call.Kind != OperationKind.Delete && _chance.Chance(0.4))
                    Renew(renewed, call.Value is null ? taken : call, next);
            }));
    }

    private void Contend(LeaseCall taken) => client.Send(_chance.Next(10) switch
    {
        < 4 => new LeaseCall(OperationKind.Get, taken.Key, AnyNode()),
        < 6 => new LeaseCall(OperationKind.Get, taken.Key, AnyNode()) { Value = taken.Value, IsInTransaction = true },
        < 7 => new LeaseCall(OperationKind.Expire, taken.Key, AnyNode())
        {
            Condition = Precondition.Present,
            TimeToLive = Seconds(0.5, 3),
        },
        _ => Put(taken.Key, AnyNode()) with { Condition = Precondition.Absent, TimeToLive = Seconds(0.5, 3) },
    });

    private void SendDeadline(string key, int node)
    {
        client.Send(Put(key, node) with
        {
            NotAfter = After(Deadline),
            Condition = _chance.Chance(0.2) ? Precondition.Present : null,
            IsInTransaction = _chance.Chance(0.2),
        });
        Later(Deadline + (3 * bounds.Error), () => Repeat(key, node, Repeats));
    }

    private void Repeat(string key, int failed, int tries) => client.Send(Put(key, (failed + 1) % plan.Nodes), put =>
    {
        if (!put.IsAcknowledged && tries > 1)
            Later(TimeSpan.Zero, () => Repeat(key, put.Node, tries - 1));
    });

    private LeaseCall Put(string key, int node) => new(OperationKind.Put, key, node) { Value = $"v{_values++}" };

    private long After(TimeSpan time) => (client.RingTime + time).ToUnixTimeMilliseconds();

    private void Later(TimeSpan delay, Action action)
    {
        if (world.Now + delay < _end)
            world.After(delay, action);
    }

    private int AnyNode() => _chance.Next(plan.Nodes);

    private TimeSpan Seconds(double least, double most) =>
        _chance.Between(TimeSpan.FromSeconds(least), TimeSpan.FromSeconds(most));
}
