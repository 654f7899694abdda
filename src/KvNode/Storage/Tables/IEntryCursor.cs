namespace KvNode.Storage;

/// <summary>A scan in progress. Its reader must not be used for anything else until the scan is disposed.</summary>
public interface IEntryCursor : IDisposable
{
    /// <summary>The next entry; null at the end.</summary>
    /// <exception cref="EntryDamagedException">The next row is damaged; the scan can continue after it.</exception>
    Entry? Next();
}
