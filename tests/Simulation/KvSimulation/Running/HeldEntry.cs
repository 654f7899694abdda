using System.Text;
using KvHistory.Promises;
using KvMessages;

namespace KvSimulation.Running;

/// <summary>An entry of a replica, as the judges know it.</summary>
internal static class HeldEntry
{
    public static ReplicaEntry Of(Entry entry) => new(
        entry.Version.Value,
        entry.IsTombstone ? null : Encoding.ASCII.GetString(entry.Value.Span),
        entry.ExpiresAt)
    {
        LiftedFrom = entry.IsLifted ? entry.Tag.Value : null,
    };
}
