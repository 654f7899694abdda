namespace KvNode.Storage;

/// <summary>The table refuses all writes until the node restarts. The journal holds whatever the table lacks.</summary>
public class TableStoppedException(string message, Exception? cause = null) : EntryTableException(message, cause);
