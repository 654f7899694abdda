using Akka.Event;

namespace KvNode.Storage.Rocks;

/// <summary>Turns blob files on when a flush first has a value for them, and the data folder admits them.</summary>
internal sealed class BlobSwitch(RocksDatabase database, RocksSettings settings)
{
    private volatile bool _isOn = settings.UsesBlobs;
    private volatile bool _isWanted;

    public void OnWritten(Entry entry)
    {
        if (entry.Value.Length >= RocksOptions.BlobSize)
            _isWanted = true;
    }

    /// <exception cref="EntryTableException">The disk refuses writes.</exception>
    public void BeforeFlush()
    {
        if (_isOn || !_isWanted || !IsAllowed())
            return;
        database.SetOption("enable_blob_files", isOn: true);
        _isOn = true;
        settings.Log.Info(StorageEvents.BlobsAllowed);
    }

    private bool IsAllowed()
    {
        try
        {
            return settings.TryAllowBlobs?.Invoke() == true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new EntryTableException($"cannot save the format of the data folder: {e.Message}", e);
        }
    }
}
