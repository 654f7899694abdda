namespace KvNode.Storage.Segments;

/// <summary>
/// Provides a journal's files. A sync is fastest in blocks that were written before, since the file system has nothing
/// of its own to record. So a new file is filled with zeros, and one that the index has given up is used again.
/// </summary>
/// <param name="fileSize">In bytes; whole blocks.</param>
internal sealed class SegmentPool(ISegmentFolder folder, int fileSize)
{
    private const int ZerosPerWrite = 64 << 10;

    /// <returns>The number of a file that the index does not use.</returns>
    public int Take(SegmentIndex? index)
    {
        var lengths = folder.List();
        var spares = lengths.Keys.Where(file => index?.Uses(file) != true).Order().ToList();
        // A full disk leaves short files, and each further attempt would add one.
        var number = spares.Count > 0
            ? spares.MaxBy(file => lengths[file] == fileSize)
            : Create(lengths.Keys.DefaultIfEmpty().Max() + 1);
        // A nearly full disk must still take deletes, so there the file grows with its commits.
        if (lengths.GetValueOrDefault(number) < fileSize && folder.Room >= fileSize)
            Fill(number);
        return number;
    }

    /// <summary>
    /// Deletes the spare files that no commit has needed since the previous trim, so an idle journal shrinks to one
    /// file. A file that a large commit has stretched goes at once. Call it only once the new index is durable.
    /// </summary>
    public void Shrink(SegmentIndex former, SegmentIndex index)
    {
        foreach (var (file, length) in folder.List())
        {
            if (!index.Uses(file) && (!former.Uses(file) || length != fileSize))
                folder.Delete(file);
        }
    }

    private int Create(int number)
    {
        folder.Create(number);
        return number;
    }

    private void Fill(int number)
    {
        using var file = folder.Open(number);
        var had = file.Length;
        var zeros = new byte[ZerosPerWrite];
        try
        {
            for (var offset = had; offset < fileSize; offset += zeros.Length)
                file.Write(zeros.AsSpan(0, (int)Math.Min(zeros.Length, fileSize - offset)), offset);
            file.Sync();
        }
        catch (IOException)
        {
            // The file grows with its commits instead. If the disk cannot take those either, they report it.
            file.Truncate(had);
        }
    }
}
