using KvMessages.Peer;
using KvNode.Restore;

namespace KvNode.Membership;

/// <summary>The part of the <see cref="RingGossiper"/> that passes on what the peers say of a restore.</summary>
internal sealed class RestoreListener(RingRestore restore)
{
    private OwnData? _data;

    /// <summary>News of a loaded snapshot that came before the data was open.</summary>
    private RingMessage? _earlyLoad;

    public void Open(OwnData data, RingState known)
    {
        _data = data;
        if (_earlyLoad is { } message)
            Hear(message, known);
    }

    /// <summary>A node with entries goes on serving them until most founders have loaded the snapshot.</summary>
    public void Hear(RingMessage message, RingState known)
    {
        if (!message.AwaitsApproval || _data?.HasEntries() == false)
            restore.Hear(message, known);
        else if (_data is null)
            _earlyLoad = message;
    }
}
