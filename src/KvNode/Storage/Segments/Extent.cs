namespace KvNode.Storage.Segments;

/// <summary>Consecutive events that lie one after the other in one file.</summary>
/// <param name="File">The file's number.</param>
/// <param name="Offset">Where the first record begins, in bytes.</param>
/// <param name="Salt">
/// A random number in each of its records. Whatever else the file holds lacks it: the records of an earlier use or of
/// a rolled-back run, and values that look like records.
/// </param>
/// <param name="First">The number of its first event.</param>
internal sealed record Extent(int File, long Offset, ulong Salt, long First);
