using System.Net;

namespace KvNode.Remoting.Sockets;

/// <summary>
/// Gives each address of a peer its turn. One that accepts connections, but then stays silent or answers as another
/// node, would otherwise win every dial.
/// </summary>
internal sealed class AddressRotation
{
    private readonly HashSet<(string Peer, IPAddress Address)> _unconfirmed = [];

    /// <summary>The addresses that have not had their turn, or else all of them again.</summary>
    public IPAddress[] Next(string peer, IPAddress[] addresses)
    {
        lock (_unconfirmed)
        {
            if (Array.FindAll(addresses, address => !_unconfirmed.Contains((peer, address))) is [_, ..] due)
                return due;
        }

        Reset(peer);
        return addresses;
    }

    /// <summary>The address has had its turn, unless <see cref="Confirm"/> follows.</summary>
    public void Take(string peer, IPAddress address)
    {
        lock (_unconfirmed)
            _unconfirmed.Add((peer, address));
    }

    public void Confirm(string peer, IPAddress address)
    {
        lock (_unconfirmed)
            _unconfirmed.Remove((peer, address));
    }

    public void Reset(string peer)
    {
        lock (_unconfirmed)
            _unconfirmed.RemoveWhere(turn => turn.Peer == peer);
    }
}
