namespace KvNode.Peers.Breaker;

/// <summary>What a request to a replica does, and for whom.</summary>
internal enum RequestKind : byte
{
    /// <summary>A write, a promise or a hint.</summary>
    Write,

    /// <summary>A read or a page of a scan.</summary>
    Read,

    /// <summary>A write that a read waits for.</summary>
    WriteBack,

    /// <summary>A read that a write waits for.</summary>
    VersionLookup,
}

internal static class RequestKinds
{
    /// <summary>Whether the request waits for the replica's journal.</summary>
    public static bool Writes(this RequestKind kind) => kind is RequestKind.Write or RequestKind.WriteBack;

    /// <summary>Reads and writes are admitted separately, so each have their own limit at a peer.</summary>
    public static bool ServesRead(this RequestKind kind) => kind is RequestKind.Read or RequestKind.WriteBack;
}
