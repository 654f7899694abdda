using KvMessages;
using KvNode.Storage.Segments;

namespace KvNode.Tests.Storage.Segments;

/// <summary>A journal with files of eight blocks on a <see cref="FragileFolder"/>. An event holds one value.</summary>
internal sealed class LogBench(int seed = 1, bool isSynced = true)
{
    public const string Name = "journal-1";
    public const int Block = RecordFormat.Block;
    public const int FileSize = 8 * Block;

    private readonly Random _salts = new(seed);

    public FragileFolder Folder { get; } = new(new Random(seed));

    public SegmentLog Log
    {
        get => field ??= NewLog();
        private set;
    }

    public static EntryGroup GroupOf(byte[] value) => new([Entry.Put(Key.Of("key"), new Version(1), value)]);

    public static byte[] ValueOf(EntryGroup group) => group.Entries.Single().Value.ToArray();

    /// <summary>The former log is abandoned, as after <c>kill -9</c>.</summary>
    public void Restart() => Log = NewLog();

    /// <summary>Each new event's value repeats its number.</summary>
    public void Append(int count, int size = 10)
    {
        for (var i = 0; i < count; i++)
            Append([.. Enumerable.Repeat((byte)(Log.Highest(Name) + 1), size)]);
    }

    public void Append(byte[] value) => Log.Append(Name, Log.Highest(Name) + 1, GroupOf(value));

    public List<(long Number, byte[] Value)> Replay(string journal = Name)
    {
        List<(long, byte[])> events = [];
        Log.Replay(journal, (number, group) => events.Add((number, ValueOf(group))));
        return events;
    }

    /// <summary>The numbers of the events that a new process finds.</summary>
    public long[] Recover()
    {
        Restart();
        return [.. Replay().Select(one => one.Number)];
    }

    private SegmentLog NewLog() =>
        new(Folder, new SegmentSizes(FileSize, Commits: 0), isSynced, () => (ulong)_salts.NextInt64());
}
