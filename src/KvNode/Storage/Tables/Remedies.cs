namespace KvNode.Storage;

/// <summary>Advice for damaged or mismatched data. It never says to delete what may be a key's only copy.</summary>
internal static class Remedies
{
    public const string Refill =
        "If the keys have replicas on other nodes, you can instead move the folder aside to have the node refilled";

    public const string Restore = $"Restore a backup of the whole data folder. {Refill}";

    public const string PutBack =
        $"Put back the original files, or restore a backup of the whole data folder. {Refill}";
}
