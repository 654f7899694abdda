using System.Globalization;
using System.IO.Hashing;
using static System.Buffers.Binary.BinaryPrimitives;

namespace KvCluster.Tests.Crash;

/// <summary>A run of records in one segment file, as the index names it, read without the node's code.</summary>
/// <param name="First">The number of its first event.</param>
/// <param name="Offset">Where that event's record begins, in bytes.</param>
/// <param name="Salt">A file gets a new one at each start of its node, and each time that it is used again.</param>
internal sealed record StoredExtent(string Journal, long First, string File, int Offset, ulong Salt)
{
    public const int Block = 4096;

    private const int SaltAt = 8;
    private const int EventAt = 16;
    private const int LengthAt = 32;
    private const int GroupAt = 36;

    /// <returns>None before the folder's first commit.</returns>
    public static List<StoredExtent> AllOf(string dataFolder)
    {
        var index = Journals.SegmentIndex(dataFolder);
        if (!Path.Exists(index))
            return [];
        var lines = System.IO.File.ReadAllLines(index).Select(line => line.Split(' ')).ToLookup(words => words[0]);
        var journal = lines["journal"].Single()[1];
        return
        [
            .. lines["extent"].Select(words => new StoredExtent(
                journal, NumberOf(words[1]), Journals.SegmentFile(dataFolder, NumberOf(words[2])), NumberOf(words[3]),
                ulong.Parse(words[4], NumberStyles.HexNumber, CultureInfo.InvariantCulture))),
        ];
    }

    /// <summary>The events of a node that does not run. Each extent ends where the next one begins.</summary>
    public static IEnumerable<JournalEvent> EventsOf(string dataFolder)
    {
        var extents = AllOf(dataFolder);
        var ends = extents.Skip(1).Select(next => next.First).Append(long.MaxValue);
        return extents.Zip(ends).SelectMany(pair => pair.First.Events().TakeWhile(one => one.SequenceNr < pair.Second));
    }

    private static int NumberOf(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);

    private IEnumerable<JournalEvent> Events()
    {
        var bytes = System.IO.File.ReadAllBytes(File);
        for (var (number, offset) = (First, Offset); GroupOf(bytes, offset, number) is { } group; number++)
        {
            yield return JournalEvent.Parse(Journal, number, group);
            offset += (GroupAt + group.Length + Block - 1) / Block * Block;
        }
    }

    /// <returns>Null unless the whole record of this event begins at the offset.</returns>
    private byte[]? GroupOf(byte[] file, int offset, long number)
    {
        var record = file.AsSpan(Math.Min(offset, file.Length));
        if (record.Length < GroupAt
            || ReadUInt64LittleEndian(record[SaltAt..]) != Salt || ReadInt64LittleEndian(record[EventAt..]) != number)
            return null;
        var end = GroupAt + ReadInt32LittleEndian(record[LengthAt..]);
        return end <= record.Length
            && XxHash3.HashToUInt64(record[SaltAt..end], seed: offset) == ReadUInt64LittleEndian(record)
                ? record[GroupAt..end].ToArray()
                : null;
    }
}
