namespace KvNode.Storage;

/// <summary>An <see cref="IEntryTable"/> operation failed. The message names the table, cause and remedy.</summary>
public class EntryTableException(string message, Exception? cause = null) : IOException(message, cause);
