using Google.Protobuf;
using KvMessages.Repair;

namespace KvMessages.Wire;

/// <summary>Encodes and checks the fields that several messages of a repair have.</summary>
internal static class RepairFields
{
    private const int NumbersPerWatermark = 3;

    /// <summary>The number of a partition or a bucket.</summary>
    public static byte Number(long number) => number is >= 0 and <= byte.MaxValue
        ? (byte)number
        : throw new SerializationException($"partitions and buckets are numbered 0 to 255, not {number}");

    public static ByteString WriteNumbers(IReadOnlyList<int> numbers)
    {
        CheckCount(numbers.Count);
        return UnsafeByteOperations.UnsafeWrap(numbers.Select(number => Number(number)).ToArray());
    }

    public static int[] ReadNumbers(ByteString bytes)
    {
        CheckCount(bytes.Length);
        return [.. bytes];
    }

    public static IReadOnlyList<int> Ascending(IReadOnlyList<int> buckets) =>
        buckets.Zip(buckets.Skip(1)).All(pair => pair.First < pair.Second)
            ? buckets
            : throw new SerializationException("a list of buckets is not ascending");

    /// <returns>Null if there are no numbers.</returns>
    public static TreeParts? ReadParts(uint depth, IReadOnlyList<int> numbers)
    {
        if (numbers.Count == 0)
            return null;
        CheckCount(numbers.Count);
        if (depth > TreeParts.MaxDepth || numbers[0] < 0 || numbers[^1] >= TreeParts.CountAt((int)depth))
            throw new SerializationException($"a tree has no parts {numbers[0]} to {numbers[^1]} at depth {depth}");
        return new TreeParts((int)depth, [.. Ascending(numbers)]);
    }

    public static List<long> WriteMarks(IReadOnlyList<RepairMark> marks, int count)
    {
        CheckLength("marks", marks.Count, count);
        var numbers = new List<long>(NumbersPerWatermark * count);
        var last = default(RepairMark);
        foreach (var mark in marks)
        {
            numbers.Add(mark.RepairedAt - last.RepairedAt);
            numbers.Add((long)(mark.Floor.Value - last.Floor.Value));
            numbers.Add((long)(mark.Settled.Value - last.Settled.Value));
            last = mark;
        }

        return numbers;
    }

    public static RepairMark[] ReadMarks(IReadOnlyList<long> numbers, int count)
    {
        CheckLength("marks", numbers.Count, NumbersPerWatermark * count);
        var marks = new RepairMark[count];
        var last = default(RepairMark);
        for (var i = 0; i < count; i++)
        {
            marks[i] = last = new RepairMark(
                last.RepairedAt + numbers[NumbersPerWatermark * i],
                new Version(last.Floor.Value + (ulong)numbers[NumbersPerWatermark * i + 1]),
                new Version(last.Settled.Value + (ulong)numbers[NumbersPerWatermark * i + 2]));
        }

        return marks;
    }

    public static void CheckLength(string field, long length, long expected)
    {
        if (length != expected)
            throw new SerializationException($"the field {field} has the length {length}, not {expected}");
    }

    public static void CheckCount(int count)
    {
        if (count > Key.Partitions)
            throw new SerializationException($"a list has {count} partitions or buckets, but there are only 256");
    }
}
