using Google.Protobuf;

namespace KvMessages.Wire;

/// <summary>Encodes and checks what a scan says about sizes, and about entries that are left out.</summary>
internal static class ScanFields
{
    public static void Write(ScanFilter filter, Proto.ScanPage proto)
    {
        proto.DeadAt = filter.Now;
        proto.DeadKeys = (uint)filter.DeadKeys;
        proto.LiveKeys = (uint)filter.LiveKeys;
        proto.PrefixLength = (uint)(filter.Folders?.PrefixLength ?? 0);
        proto.Delimiter = ToProto.Wrap(filter.Folders?.Delimiter);
    }

    public static ScanFilter? ScanFilterOf(Proto.ScanPage proto)
    {
        if (proto.DeadKeys == 0)
            return null;
        var folders = proto.Delimiter.IsEmpty
            ? null
            : new FolderRule(AtMost(Key.MaxBytes, proto.PrefixLength), Valid.Key(proto.Delimiter.Span));
        return new ScanFilter(proto.DeadAt, Valid.Limit(proto.DeadKeys), Valid.Limit(proto.LiveKeys), folders);
    }

    /// <summary>All but the entries.</summary>
    public static Proto.ScannedPage Write(ScannedPage page)
    {
        var proto = new Proto.ScannedPage();
        if (page.Next is { } next)
            proto.Next = ToProto.Wrap(next);
        if (page.Sizes is { } sizes)
            proto.Sizes.AddRange(sizes.Select(static size => (uint)size));
        if (page.Omissions is not { } omissions)
            return proto;
        proto.Runs.AddRange(omissions.Runs.Select(static index => (uint)index));
        proto.Partitions = UnsafeByteOperations.UnsafeWrap(omissions.Partitions.Bits);
        proto.Cuts.AddRange(omissions.Cuts.Select(static index => (uint)index));
        return proto;
    }

    public static int[]? SizesOf(Proto.ScannedPage proto, int entries)
    {
        if (proto.Sizes.Count == 0)
            return null;
        RepairFields.CheckLength("sizes", proto.Sizes.Count, entries);
        return AllAtMost(int.MaxValue, proto.Sizes);
    }

    public static Omissions? OmissionsOf(Proto.ScannedPage proto, int entries)
    {
        if (proto.Runs.Count == 0 && proto.Cuts.Count == 0)
            return null;
        RepairFields.CheckLength("partitions", proto.Partitions.Length, PartitionSet.Size);
        return new Omissions(
            AllAtMost(entries - 1, proto.Runs), new PartitionSet(proto.Partitions.ToByteArray()),
            AllAtMost(entries - 1, proto.Cuts));
    }

    private static int[] AllAtMost(int most, IEnumerable<uint> numbers) =>
        [.. numbers.Select(number => AtMost(most, number))];

    private static int AtMost(int most, uint number) => number <= most
        ? (int)number
        : throw new SerializationException($"a scan has the number {number} where at most {most} is possible");
}
