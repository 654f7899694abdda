using System.Text.Json;
using System.Text.Json.Serialization;

namespace KvNode.Restore;

/// <summary>A node's part in the restore of a whole ring. It is stored, and sent to peers, as JSON.</summary>
/// <param name="Backup">Null = the node was started empty beside restored ones.</param>
/// <param name="IsMerged">The node has fetched what all other backups hold of its partitions.</param>
/// <param name="Loss">What it found missing then.</param>
internal sealed record RestoreRecord(RestoredBackup? Backup, bool IsMerged = false, RestoreLoss? Loss = null)
{
    /// <summary>
    /// The majority of founders that approved this node's snapshot: the <see cref="RingNode.First"/> of each, by its
    /// address. Null until then.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, long>? Voters { get; init; }

    /// <summary>Most founders have loaded this node's snapshot, so the node may have served it.</summary>
    [JsonIgnore]
    public bool IsApproved => Voters is not null;

    /// <returns>Null if there is no text.</returns>
    /// <exception cref="IOException">The text is not such a record.</exception>
    public static RestoreRecord? Read(string? text) => text is null ? null : Parse(text);

    public override string ToString() => JsonSerializer.Serialize(this, JsonSerializerOptions.Web) + "\n";

    private static RestoreRecord? Parse(string text)
    {
        try
        {
            return JsonSerializer.Deserialize<RestoreRecord>(text, JsonSerializerOptions.Web);
        }
        catch (JsonException e)
        {
            throw new IOException($"the file 'restore' in a data folder is from a later release: {e.Message}", e);
        }
    }
}
