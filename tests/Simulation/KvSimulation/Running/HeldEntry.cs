using System.Text;
using KvHistory.Promises;

namespace KvSimulation.Running;

/// <summary>An entry of a replica, as the judges know it.</summary>
internal static class HeldEntry
{
    public static ReplicaEntry Of(Entry stored)
    {
        var entry = stored.WithoutIntent();
        // Like a value that expires, an image becomes a tombstone of the same version.
        var expiresAt = IsImage(entry) ? long.MaxValue : entry.ExpiresAt;
        return new ReplicaEntry(entry.Version.Value, entry.IsTombstone ? null : TextOf(entry), expiresAt)
        {
            LiftedFrom = entry.IsLifted ? entry.Tag.Value : null,
            HasIntent = stored.Intent is not null,
        };
    }

    public static bool IsImage(Entry entry) => !entry.IsTombstone
        && entry.Key.CompareTo(HiddenKeys.Images.Start) >= 0 && entry.Key.CompareTo(HiddenKeys.Images.End) < 0;

    private static string TextOf(Entry entry) => entry.Key.IsHidden
        ? $"0x{Convert.ToHexStringLower(entry.Value.Span)}"
        : Encoding.ASCII.GetString(entry.Value.Span);
}
