namespace KvNode.Storage;

/// <summary>
/// Advice for damaged or mismatched data. It never says to delete what may be a key's only copy, and must be safe to
/// follow when all nodes give it at once.
/// </summary>
internal static class Remedies
{
    public const string Refill =
        "You can instead move the folder aside to have the node refilled, but only if the other nodes are ready and "
        + "hold replicas of its keys";

    public const string Restore = $"Restore a backup of the whole data folder. {Refill}";

    public const string PutBack =
        $"Put back the original files, or restore a backup of the whole data folder. {Refill}";
}
