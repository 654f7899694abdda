using KvNode.Clock;
using KvNode.Hints;
using KvNode.Storage;
using KvNode.Tests.Clock;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Storage;

/// <summary>A node's storage in memory, as a configuration may name it.</summary>
internal sealed class MemoryStorage : INodeStorage
{
    private readonly MemoryTable _table = new();
    private readonly MemoryCeiling _ceiling = new();
    private readonly string _hints = "";

    public MemoryStorage(MemoryTable table) => _table = table;

    /// <param name="settings">The data folder may be named after a disk that is broken, or full.</param>
    /// <exception cref="IOException">The disk is broken.</exception>
    public MemoryStorage(NodeSettings settings)
    {
        if (settings.DataFolder.EndsWith("broken", StringComparison.Ordinal))
            throw new IOException("the disk is broken");
        _hints = Path.Combine(settings.DataFolder, "hints");
        _ceiling = new MemoryCeiling { Broken = settings.DataFolder.EndsWith("full", StringComparison.Ordinal) };
    }

    public ICeilingStore OpenCeiling() => _ceiling;

    public IRingStore OpenRing() => new MemoryRing();

    public IEntryTable OpenTable() => _table;

    /// <summary>Made when there is a hint.</summary>
    public IHintFolder OpenHints() => new HintFolder(_hints);

    public void Remember(string address)
    {
    }

    public void Dispose() => _table.Dispose();
}
