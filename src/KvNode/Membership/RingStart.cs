using Akka.Actor;
using Akka.Event;
using KvNode.Logging;
using KvNode.Peers;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Membership;

/// <summary>
/// The ring that a starting node begins with: the one in its data folder, else that of the configuration.
/// </summary>
internal sealed class RingStart
{
    private readonly IRingStore _store;
    private readonly RingState _state;

    private RingStart(IRingStore store, RingState state, string address)
    {
        _store = store;
        _state = state;
        Ring = HashRing.Of(state);
        Self = Ring.Find(address)!;
    }

    public HashRing Ring { get; }

    public RingMember Self { get; }

    /// <param name="store">Where the ring is kept.</param>
    /// <param name="configured">The first members that the configuration names; none = this node alone.</param>
    /// <param name="address">This node's.</param>
    /// <exception cref="IOException">The node is not in the ring, or the ring cannot be read or saved.</exception>
    /// <exception cref="InvalidDataException">What is stored is damaged.</exception>
    public static RingStart Load(
        IRingStore store, IReadOnlyList<string> configured, string address, TimeProvider time, ILoggingAdapter log)
    {
        var first = RingState.Of(configured.Count > 0 ? configured : [address]);
        if (Read(store) is not { } stored || IsAlone(stored, first))
            return Begin(store, first, address, time);

        if (stored.Find(address) is null)
            throw new IOException(
                $"{address} is not in the ring {Names(stored)}, which the data folder belongs to. A node that moves to "
                + "another address is another node: start it with an empty data folder");
        if (!AddressesOf(stored).ToHashSet().SetEquals(AddressesOf(first)))
            log.Warning(LogTexts.RingConfiguredOtherwise, Names(first), Names(stored));
        return new RingStart(store, stored, address);
    }

    /// <summary>Keeps the ring, and the node's peers in step with it, as long as the system runs.</summary>
    /// <param name="keeperOf">The keeper of another node.</param>
    /// <param name="setApart">Gets why the node must not serve, before this returns and whenever it changes; null when
    /// it may.</param>
    public IActorRef Keep(
        ActorSystem system, NodeSettings settings, PeerTable peers, TimeProvider time,
        Func<RingMember, IActorRef> keeperOf, Action<string?> setApart)
    {
        var company = new RingAgreement(Self.Address, settings.Ring, settings.RingKeeping.RemindInterval, time);
        setApart(company.WhyApart(_state));
        return system.ActorOf(
            RingKeeper.Props(new RingKeeperPlan
            {
                Store = _store,
                Ring = _state,
                Peers = peers,
                Company = company,
                SetApart = setApart,
                Settings = settings,
                Time = time,
                KeeperOf = keeperOf,
            }),
            RingKeeper.Name);
    }

    private static RingState? Read(IRingStore store)
    {
        try
        {
            return store.Load() is { } text ? RingText.Read(text) : null;
        }
        catch (FormatException e)
        {
            throw new IOException($"the ring in the data folder was written by a later release: {e.Message}", e);
        }
    }

    /// <summary>A new data folder: the node has a new incarnation, whether it knows of others or not.</summary>
    private static RingStart Begin(IRingStore store, RingState first, string address, TimeProvider time)
    {
        var node = first.Find(address) ?? throw new IOException($"{address} is not in the ring {Names(first)}");
        var state = first.With(node.Renew(time.GetUtcNow().ToUnixTimeMilliseconds()));
        store.Save(state.ToString());
        return new RingStart(store, state, address);
    }

    /// <summary>A node that is its whole ring may take any address, as one whose port is free each time.</summary>
    private static bool IsAlone(RingState stored, RingState first) =>
        stored.Nodes.Length == 1 && first.Nodes.Length == 1 && stored.Id != first.Id;

    private static IEnumerable<string> AddressesOf(RingState ring) => ring.Members.Select(member => member.Address);

    private static string Names(RingState ring) => string.Join(", ", AddressesOf(ring));
}
