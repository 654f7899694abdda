namespace KvNode.Storage.Segments;

/// <summary>Finds where a journal ends after a crash or a failure, and makes all that it holds durable.</summary>
/// <param name="Offsets">Where each event's record begins, in order.</param>
/// <param name="End">Where a record would follow in the open extent.</param>
internal sealed record SegmentRecovery(Queue<long> Offsets, long End)
{
    private const int BytesPerCopy = 64 << 10;

    /// <param name="fileSize">In bytes. A failed commit may have stretched the last file beyond it.</param>
    /// <exception cref="TableDamagedException">A durable event cannot be read.</exception>
    /// <exception cref="IOException">The disk has failed.</exception>
    public static SegmentRecovery Run(ISegmentFolder folder, SegmentIndex index, int fileSize)
    {
        var headers = SegmentScan.Of(index, folder.Open).Select(record => record.Header).ToList();
        var open = index.Extents[^1];
        var end = headers is [.., var last] && last.Event >= open.First ? last.End : open.Offset;
        var synced = headers.Select(header => header.Synced).Append(index.Synced).Max();
        var doubtful = headers.Where(header => header.Event > synced).Select(header => header.Offset).Append(end).Min();
        using var file = folder.Open(open.File);
        if (file.Length > Math.Max(end, fileSize))
            file.Truncate(Math.Max(end, fileSize));
        if (doubtful < end)
            Rewrite(file, doubtful, end);
        folder.Sync();
        return new SegmentRecovery(new Queue<long>(headers.Select(header => header.Offset)), end);
    }

    /// <summary>
    /// After a failed sync, of this process or an earlier one, the system may keep bytes in its cache that it will
    /// never write to the disk. So they are written again, unchanged: each sector is right before and after.
    /// </summary>
    private static void Rewrite(ISegmentFile file, long from, long to)
    {
        var buffer = new byte[BytesPerCopy];
        // The last record's padding may be missing.
        var end = Math.Min(to, file.Length);
        for (var offset = from; offset < end; offset += buffer.Length)
        {
            var part = buffer.AsSpan(0, (int)Math.Min(buffer.Length, end - offset));
            if (!file.TryRead(part, offset))
                throw new IOException($"{file.Path} has shrunk while it was read");
            file.Write(part, offset);
        }

        file.Sync();
    }
}
