using KvNode.Files;
using KvNode.Storage.Postgres;

namespace KvNode.Hosting;

/// <summary>
/// The ring of a data folder. It raises the format of the node's data just before it saves a ring that allows
/// conditions or transactions, so that no earlier release opens data that it cannot read.
/// </summary>
/// <param name="schema">Null without PostgreSQL.</param>
internal sealed class FolderRing(DataFolder folder, PostgresLock? schema) : IRingStore
{
    private readonly RingFile _file = new(folder.Files.Ring) { Held = folder.Held };
    private volatile bool _isUpgraded;

    public string? Load() => _file.Load();

    public void Save(string state)
    {
        var level = RingText.Read(state).Level;
        if (level >= RingLevel.Transactions && !folder.AllowsIntents)
        {
            if (schema is not null)
                PostgresSchema.AllowIntents(schema.Settings with { Lock = schema });
            folder.AllowIntents();
        }
        else if (level >= RingLevel.Conditions && !folder.AllowsTags)
        {
            if (schema is not null)
                PostgresSchema.AllowTags(schema.Settings with { Lock = schema });
            folder.AllowTags();
        }

        _file.Save(state);
    }

    /// <summary>Refuses while a node may run an earlier release, since this one must be able to go back.</summary>
    /// <exception cref="IOException">The folder may still have its earlier format.</exception>
    public bool TryAllowBlobs()
    {
        if (_isUpgraded)
            folder.AllowBlobs();
        return folder.AllowsBlobs;
    }

    /// <summary>The first release with zones is also the first with blob files.</summary>
    void IRingStore.OnCommonLevel(RingLevel level) => _isUpgraded = level >= RingLevel.Zones;
}
