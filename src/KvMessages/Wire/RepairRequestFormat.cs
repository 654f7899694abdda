using KvMessages.Repair;
using static KvMessages.Wire.RepairFields;

namespace KvMessages.Wire;

/// <summary>Maps the requests of a repair to the classes generated from kv.proto, and back.</summary>
internal static class RepairRequestFormat
{
    public static Proto.RepairReplica Write(RepairReplica repair, TimeSpan now)
    {
        var proto = new Proto.RepairReplica
        {
            Settled = repair.Settled.Value,
            MayBeStale = repair.MayBeStale,
            Ring = repair.Ring,
        };
        if (repair.Trace is { } trace)
            proto.Trace = trace;
        if (ToProto.TimeoutOf(repair, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static RepairReplica Read(Proto.RepairReplica proto, List<Entry> entries, TimeSpan now) => new(
        Valid.Entry(entries, nameof(RepairReplica)), new Version(proto.Settled))
    {
        MayBeStale = proto.MayBeStale,
        Ring = proto.Ring,
        Deadline = FromProto.DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
        Trace = proto.HasTrace ? proto.Trace : null,
    };

    public static Proto.PurgeReplica Write(PurgeReplica purge, TimeSpan now)
    {
        var proto = new Proto.PurgeReplica
        {
            Key = ToProto.Wrap(purge.Target),
            Version = Valid.Version(purge.Version.Value).Value,
            Ring = purge.Ring,
        };
        if (purge.Trace is { } trace)
            proto.Trace = trace;
        if (ToProto.TimeoutOf(purge, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static PurgeReplica Read(Proto.PurgeReplica proto, TimeSpan now) => new(
        Valid.Key(proto.Key.Span), Valid.Version(proto.Version))
    {
        Ring = proto.Ring,
        Deadline = FromProto.DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
        Trace = proto.HasTrace ? proto.Trace : null,
    };

    public static Proto.ReadRoots Write(ReadRoots read, TimeSpan now)
    {
        var proto = new Proto.ReadRoots
        {
            Partitions = WriteNumbers(read.Partitions),
            AwaitsPromises = read.AwaitsPromises,
            WantsRestore = read.WantsRestore,
            Ring = read.Ring,
        };
        if (ToProto.TimeoutOf(read, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static ReadRoots Read(Proto.ReadRoots proto, TimeSpan now) => new(
        ReadNumbers(proto.Partitions))
    {
        AwaitsPromises = proto.AwaitsPromises,
        WantsRestore = proto.WantsRestore,
        Ring = proto.Ring,
        Deadline = FromProto.DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
    };

    public static Proto.ReadLeaves Write(ReadLeaves read, TimeSpan now)
    {
        var proto = new Proto.ReadLeaves
        {
            Partition = Number(read.Partition),
            Depth = (uint)(read.Parts?.Depth ?? 0),
            Parts = { read.Parts?.Numbers ?? [] },
            Ring = read.Ring,
        };
        if (ToProto.TimeoutOf(read, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static ReadLeaves Read(Proto.ReadLeaves proto, TimeSpan now) => new(
        Number(proto.Partition))
    {
        Parts = ReadParts(proto.Depth, proto.Parts),
        Ring = proto.Ring,
        Deadline = FromProto.DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
    };

    public static Proto.ReadStamps Write(ReadStamps read, TimeSpan now)
    {
        var proto = new Proto.ReadStamps
        {
            Partition = Number(read.Partition),
            Buckets = WriteNumbers(Ascending(read.Buckets)),
            After = ToProto.Wrap(read.After),
            Depth = (uint)(read.Parts?.Depth ?? 0),
            Parts = { read.Parts?.Numbers ?? [] },
            Ring = read.Ring,
        };
        if (ToProto.TimeoutOf(read, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static ReadStamps Read(Proto.ReadStamps proto, TimeSpan now) => new(
        Number(proto.Partition), Ascending(ReadNumbers(proto.Buckets)),
        proto.After.IsEmpty ? null : Valid.Key(proto.After.Span))
    {
        Parts = ReadParts(proto.Depth, proto.Parts),
        Ring = proto.Ring,
        Deadline = FromProto.DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
    };

    public static Proto.RaiseMarks Write(RaiseMarks raise, TimeSpan now)
    {
        var proto = new Proto.RaiseMarks
        {
            Partitions = WriteNumbers(raise.Partitions),
            Marks = { WriteMarks(raise.Marks, raise.Partitions.Count) },
            Ring = raise.Ring,
        };
        if (ToProto.TimeoutOf(raise, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static RaiseMarks Read(Proto.RaiseMarks proto, TimeSpan now) => new(
        ReadNumbers(proto.Partitions), ReadMarks(proto.Marks, proto.Partitions.Length))
    {
        Ring = proto.Ring,
        Deadline = FromProto.DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
    };
}
