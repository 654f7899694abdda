namespace KvNode.Storage;

/// <summary>The table's structure is damaged, so nothing past the damage can be read.</summary>
public sealed class TableDamagedException(string message, Exception? cause = null)
    : EntryTableException(message, cause);
