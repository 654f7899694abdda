using KvNode.Files;
using KvNode.Ring;
using KvNode.Storage.Postgres;

namespace KvNode.Hosting;

/// <summary>
/// The ring of a data folder. It raises the format of the node's data just before it saves a ring that allows
/// conditions, so that no earlier release opens data with promises or lifted entries.
/// </summary>
/// <param name="schema">Null without PostgreSQL.</param>
internal sealed class FolderRing(DataFolder folder, PostgresLock? schema) : IRingStore
{
    private readonly RingFile _file = new(folder.Files.Ring);

    public string? Load() => _file.Load();

    public void Save(string state)
    {
        if (!folder.AllowsTags && RingText.Read(state).Allows(RingLevel.Conditions))
        {
            if (schema is not null)
                PostgresSchema.AllowTags(schema.Settings with { Lock = schema });
            folder.AllowTags();
        }

        _file.Save(state);
    }
}
