using LinqToDB;

namespace KvNode.Storage.Journals;

/// <summary>The SQL database of a journal.</summary>
internal interface IJournalDatabase : IJournalStore
{
    /// <summary>The options of the plugin's connections.</summary>
    DataOptions Options { get; }
}
