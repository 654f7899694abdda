using Akka.Remote;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>
/// Tracks connections through the lifecycle events of Akka.Remote, which offers no list of them. Must start before the
/// first connection is made.
/// </summary>
internal sealed class RemoteConnections : ReceiveActor
{
    public const string Name = "remoteConnections";

    private const string Active = "active";

    private readonly SortedDictionary<string, string> _states = new(StringComparer.Ordinal);

    public RemoteConnections()
    {
        Receive<AssociatedEvent>(begun =>
            Note(begun.RemoteAddress, $"{Active} | {(begun.IsInbound ? "inbound" : "outbound")}"));
        Receive<DisassociatedEvent>(ended => End(ended.RemoteAddress));
        Receive<AssociationErrorEvent>(failed => Note(failed.RemoteAddress, "gated |"));
        Receive<QuarantinedEvent>(barred => Note(barred.Address, "quarantined |"));
        Receive<Show>(_ => Sender.Tell(Describe()));
    }

    public static Props Props() => Akka.Actor.Props.Create<RemoteConnections>();

    protected override void PreStart() => Context.System.EventStream.Subscribe(Self, typeof(RemotingLifecycleEvent));

    private void Note(Address peer, string state) => _states[peer.ToString()] = state;

    /// <summary>A failed attempt raises this event too; in that case the failure stays visible.</summary>
    private void End(Address peer)
    {
        if (_states.TryGetValue(peer.ToString(), out var state) && state.StartsWith(Active, StringComparison.Ordinal))
            Note(peer, "idle |");
    }

    private string Describe()
    {
        var self = ((ExtendedActorSystem)Context.System).Provider.DefaultAddress;
        var lines = _states.Select(peer => $"{peer.Key} | {peer.Value}");
        return string.Join('\n', lines.Append($"Count: {_states.Count}, seen from {self}"));
    }

    /// <summary>Answered with a text.</summary>
    internal sealed record Show;
}
