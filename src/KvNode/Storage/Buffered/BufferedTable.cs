namespace KvNode.Storage.Buffered;

/// <summary>A read-only view of a table that includes the buffered entries.</summary>
/// <param name="buffers">Returns the current buffers.</param>
internal sealed class BufferedTable(IEntryTable table, Func<Buffers> buffers) : IEntryTable
{
    public string Id => table.Id;

    public string Place => table.Place;

    public IReadOnlyList<FlushMark> Marks => table.Marks;

    public TableSize Size => table.Size is var size ? size with { Rows = size.Rows + buffers().Count } : size;

    public bool KeepsTags => table.KeepsTags;

    public bool KeepsIntents => table.KeepsIntents;

    public IEntryReader OpenReader() => new BufferedReader(buffers, table.OpenReader());

    public IEntryReader OpenScanner() => new BufferedReader(buffers, table.OpenScanner());

    /// <summary>Only a flush writes.</summary>
    public IEntryWriter OpenWriter() => throw new NotSupportedException($"{Place} can be written only by a flush");

    public void Dispose() => table.Dispose();
}
