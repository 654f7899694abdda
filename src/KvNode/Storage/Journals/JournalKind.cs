namespace KvNode.Storage.Journals;

/// <summary>The journals that a data folder can hold.</summary>
internal enum JournalKind
{
    Sqlite,
    Segments,
}
