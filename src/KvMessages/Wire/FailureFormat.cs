using KvMessages.Client;

namespace KvMessages.Wire;

/// <summary>
/// Maps a <see cref="ReplicaFailed"/>. Releases up to 1.1.0-alpha.0.865 know no kinds: they send and recognize three
/// texts, which therefore must not change. Only this class compares them.
/// </summary>
internal static class FailureFormat
{
    public const string RingChanged = "the ring has changed meanwhile";

    /// <summary>The start of a text.</summary>
    public const string UnknownManifest = "unknown manifest";

    public static Proto.ReplicaFailed Write(ReplicaFailed failed) =>
        new() { Reason = failed.Reason, Kind = (uint)failed.Kind };

    public static ReplicaFailed Read(Proto.ReplicaFailed proto) => new(proto.Reason)
    {
        Kind = (FailureKind)proto.Kind switch
        {
            FailureKind.Unspecified => KindOfReleased(proto.Reason),
            var kind when Enum.IsDefined(kind) => kind,
            _ => FailureKind.Unspecified,
        },
    };

    private static FailureKind KindOfReleased(string reason) => reason switch
    {
        RingChanged => FailureKind.RingChanged,
        MemoryLease.Refusal => FailureKind.OutOfMemory,
        _ when reason.StartsWith(UnknownManifest, StringComparison.Ordinal) => FailureKind.UnknownMessage,
        _ => FailureKind.Unspecified,
    };
}
