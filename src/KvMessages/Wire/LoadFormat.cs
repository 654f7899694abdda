using KvMessages.Admin;
using KvMessages.Sampling;

namespace KvMessages.Wire;

/// <summary>Maps a node's load, as its report tells it, and the request for that to kv.proto and back.</summary>
internal static class LoadFormat
{
    public static Proto.DescribeNode Write(DescribeNode request) => new()
    {
        SampleMs = (uint)request.SampleFor.TotalMilliseconds,
        IsBrief = request.IsBrief,
        WantsSlow = request.WantsSlow,
    };

    public static DescribeNode Read(Proto.DescribeNode proto) => new()
    {
        SampleFor = TimeSpan.FromMilliseconds((long)proto.SampleMs),
        IsBrief = proto.IsBrief,
        WantsSlow = proto.WantsSlow,
    };

    public static Proto.LoadSample Write(LoadSample sample) => new()
    {
        Total = Write(sample.Total),
        Keys = Write(sample.Keys),
        Clients = Write(sample.Clients),
        IsDeclined = sample.IsDeclined,
        Watches = sample.Watches.Rows.Count > 0 ? Write(sample.Watches) : null,
    };

    public static LoadSample Read(Proto.LoadSample proto) =>
        new(Read(proto.Total), Read(proto.Keys), Read(proto.Clients))
        {
            IsDeclined = proto.IsDeclined,
            Watches = Read(proto.Watches),
        };

    public static Proto.FullLimit Write(FullLimit full) =>
        new() { Limit = full.Limit, Client = full.Client, Held = full.Held };

    public static FullLimit Read(Proto.FullLimit proto) => new(proto.Limit, proto.Client, proto.Held);

    public static Proto.RefusedWork Write(RefusedWork work) =>
        new() { Requests = (ulong)work.Requests, Cost = (ulong)work.Cost, Clients = Write(work.Clients) };

    public static RefusedWork Read(Proto.RefusedWork proto) =>
        new(Count(proto.Requests), Count(proto.Cost), Read(proto.Clients));

    private static Proto.Ranking Write(Ranking ranking) =>
        new() { Rows = { ranking.Rows.Select(row => Write(row)) }, Unlisted = (ulong)ranking.Unlisted };

    private static Proto.LoadRow Write(LoadRow row) => new()
    {
        Kind = row.Name.Kind,
        Text = row.Name.Text,
        Counts = Write(row.Counts),
        Uncounted = (ulong)row.Uncounted,
    };

    private static Proto.LoadCounts Write(LoadCounts counts) => new()
    {
        Reads = (ulong)counts.Reads,
        Writes = (ulong)counts.Writes,
        Refused = (ulong)counts.Refused,
        ByteCount = (ulong)counts.Bytes,
        Keys = (ulong)counts.Keys,
        Surcharge = counts.Surcharge,
    };

    private static Ranking Read(Proto.Ranking? proto) =>
        proto is null ? Ranking.Empty : new Ranking([.. proto.Rows.Select(row => Read(row))], Count(proto.Unlisted));

    private static LoadRow Read(Proto.LoadRow proto) =>
        new(new LoadName(proto.Kind, proto.Text), Read(proto.Counts), Count(proto.Uncounted));

    private static LoadCounts Read(Proto.LoadCounts? proto) => proto is null
        ? default
        : new LoadCounts(Count(proto.Reads), Count(proto.Writes), Count(proto.Refused), Count(proto.ByteCount))
        {
            Keys = Count(proto.Keys),
            Surcharge = proto.Surcharge,
        };

    private static long Count(ulong count) =>
        count <= long.MaxValue ? (long)count : throw new SerializationException($"a sample has the count {count}");
}
