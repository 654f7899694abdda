using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using KvMessages.Repair;

namespace KvNode.Repair.Watermarks;

/// <summary>
/// What a node remembers of repairs and moves. As text, the first line names the ring and has <see cref="CleanedAt"/>.
/// Each further line is a partition: its <see cref="RepairMark"/>, and the loss that it was refilled after.
/// </summary>
/// <param name="Ring">The ring's id.</param>
/// <param name="CleanedAt">The ring's <see cref="RingState.Changes"/> at the node's last cleanup.</param>
/// <param name="Refilled">For each partition, <see cref="HashRing.LossOf"/> at its last refill.</param>
internal sealed record WatermarkSheet(
    ulong Ring, long CleanedAt, ImmutableArray<RepairMark> Marks, ImmutableArray<long> Refilled)
{
    /// <summary>A <see cref="CleanedAt"/> that no ring has.</summary>
    public const long CleanupDue = long.MaxValue;

    /// <summary>
    /// Like <see cref="CleanupDue"/>, and the cleanup must end with a compaction. Older releases always compact.
    /// </summary>
    public const long ReclaimDue = CleanupDue - 1;

    private static readonly CultureInfo Plain = CultureInfo.InvariantCulture;

    /// <summary>Gives an empty sheet if there is no text, or if it was written in another ring.</summary>
    /// <exception cref="IOException">A later release has written it.</exception>
    public static WatermarkSheet Read(string? text, ulong ring)
    {
        if (text?.StartsWith(Head(ring), StringComparison.Ordinal) != true)
            return new WatermarkSheet(ring, 0, [.. new RepairMark[Key.Partitions]], [.. new long[Key.Partitions]]);
        var lines = text[Head(ring).Length..].Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split(' ').Select(NumberIn).ToArray()).ToArray();
        if (lines is not [[var cleanedAt], .. { Length: Key.Partitions } rows]
            || rows.Any(row => row is not [_, _, _, _]))
            throw Unknown();
        return new WatermarkSheet(
            ring,
            (long)cleanedAt,
            [.. rows.Select(row => new RepairMark((long)row[0], new Version(row[1]), new Version(row[2])))],
            [.. rows.Select(row => (long)row[3])]);
    }

    /// <param name="loss">The node's <see cref="HashRing.LossOf"/>.</param>
    public bool IsWhole(long loss, int partition) => loss == 0 || Refilled[partition] == loss;

    public WatermarkSheet With(int partition, RepairMark mark) => this with { Marks = Marks.SetItem(partition, mark) };

    public WatermarkSheet WithCleanupDue() => CleanedAt == ReclaimDue ? this : this with { CleanedAt = CleanupDue };

    public WatermarkSheet Raise(int partition, RepairMark mark) => With(partition, Marks[partition].Merge(mark));

    public override string ToString()
    {
        var text = new StringBuilder(Head(Ring)).Append(Plain, $"{CleanedAt}\n");
        foreach (var (mark, refilled) in Marks.Zip(Refilled))
            text.Append(Plain, $"{mark.RepairedAt} {mark.Cutoff.Value} {mark.Settled.Value} {refilled}\n");
        return text.ToString();
    }

    private static string Head(ulong ring) => string.Create(Plain, $"repairs {ring:x16} ");

    private static ulong NumberIn(string word) =>
        ulong.TryParse(word, Plain, out var number) ? number : throw Unknown();

    private static IOException Unknown() => new("the file 'repairs' in the data folder was written by a later release");
}
