namespace KvNode.Storage;

/// <summary>How large an <see cref="IEntryTable"/> is.</summary>
/// <param name="Rows">An estimate made without reading the rows; 0 if none is available.</param>
/// <param name="Bytes">The size on disk.</param>
public sealed record TableSize(long Rows, long Bytes)
{
    public static TableSize Unknown { get; } = new(0, 0);
}
