using System.Text.Json;
using KvMessages.Admin;
using KvMessages.Peer;

namespace KvMessages.Wire;

/// <summary>
/// Maps the classes generated from kv.proto to our messages. A missing or invalid field causes a
/// <see cref="SerializationException"/>.
/// </summary>
internal static class FromProto
{
    public static WriteReplica Map(Proto.WriteReplica proto, List<Entry> entries, TimeSpan now) =>
        new(Valid.Entry(entries, nameof(WriteReplica)), proto.IsWriteBack)
        {
            Ring = proto.Ring,
            RingId = proto.RingId,
            MustHold = proto.MustHold,
            Deadline = DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
            Trace = proto.HasTrace ? proto.Trace : null,
        };

    public static ReplaceReplica Map(Proto.ReplaceReplica proto, List<Entry> entries, TimeSpan now) =>
        new(Valid.Entry(entries, nameof(ReplaceReplica)), Valid.Version(proto.Replaced))
        {
            Ring = proto.Ring,
            Deadline = DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
            Trace = proto.HasTrace ? proto.Trace : null,
        };

    public static ReadReplica Map(Proto.ReadReplica proto, TimeSpan now) => new(Valid.Key(proto.Key.Span))
    {
        Known = new Version(proto.Known),
        IsOfVersion = proto.IsOfVersion,
        AwaitsPromise = proto.AwaitsPromise,
        Ring = proto.Ring,
        Deadline = DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
        Trace = proto.HasTrace ? proto.Trace : null,
    };

    public static PrepareReplica Map(Proto.PrepareReplica proto, TimeSpan now) =>
        new(Valid.Key(proto.Key.Span), Valid.Ballot(proto.Ballot), new Version(proto.Attempt))
        {
            Ring = proto.Ring,
            Deadline = DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
            Trace = proto.HasTrace ? proto.Trace : null,
        };

    public static Promised Map(Proto.Promised proto, List<Entry> entries) => new(
        entries is [.., var entry] ? entry : null, [.. proto.ShownAs.Select(Valid.Version)], proto.MayHaveForgotten);

    public static ReplicaFailed Map(Proto.ReplicaFailed proto) => new(proto.Reason)
    {
        Kind = Enum.IsDefined((FailureKind)proto.Kind) ? (FailureKind)proto.Kind : FailureKind.Unspecified,
    };

    public static ScanPage Map(Proto.ScanPage proto, TimeSpan now) => new(
        Valid.Key(proto.Start.Span), proto.AfterStart, proto.End.IsEmpty ? null : Valid.Key(proto.End.Span),
        proto.HasLiveAt ? proto.LiveAt : null, Valid.Limit(proto.MaxEntries), Valid.Limit(proto.MaxBytes))
    {
        KeysOnly = proto.KeysOnly,
        OmitsLargeValues = proto.OmitsLargeValues,
        WantsSizes = proto.WantsSizes,
        ScanFilter = ScanFields.ScanFilterOf(proto),
        Ring = proto.Ring,
        Deadline = DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
    };

    public static ScannedPage Map(Proto.ScannedPage proto, List<Entry> entries) =>
        new(entries, proto.HasNext ? Valid.Key(proto.Next.Span) : null)
        {
            Sizes = ScanFields.SizesOf(proto, entries.Count),
            Omissions = ScanFields.OmissionsOf(proto, entries.Count),
        };

    public static Superseded Map(Proto.Superseded proto) => new(Valid.Version(proto.Version), proto.MayHaveBeenShown)
    {
        IsPromised = proto.IsPromised,
        IsOverwritten = proto.IsOverwritten,
    };

    public static OtherRing Map(Proto.OtherRing proto) => new(proto.Ring, proto.Id) { Identity = proto.Identity };

    public static FlushedUpTo Map(Proto.FlushedUpTo proto) =>
        new(proto.Table.Length > 0 ? proto.Table : throw new SerializationException("a FlushedUpTo has no table"));

    public static EventRefused Map(Proto.EventRefused proto) => proto.SequenceNr > 0
        ? new EventRefused(proto.SequenceNr)
        : throw new SerializationException($"an EventRefused has the invalid sequence number {proto.SequenceNr}");

    public static PeerHello Map(Proto.PeerHello proto) => new(Valid.Node(proto.Node), proto.Incarnation)
    {
        Protocol = proto.Protocol,
        AskedAt = proto.HasAskedAt ? proto.AskedAt : null,
        Answer = proto.Answer is { } answer ? Map(answer) : null,
        HeldFor = proto.HeldMs,
        Own = Map(proto.Own),
        Seen = Map(proto.Seen),
    };

    public static PeerAlive Map(Proto.PeerAlive proto) => new(Valid.Node(proto.Node), proto.Incarnation)
    {
        Protocol = proto.Protocol,
        AskedAt = proto.HasAskedAt ? proto.AskedAt : null,
        Time = proto.Time,
        RingTime = proto.HasRingTime ? proto.RingTime : null,
        Lead = proto.HasLeadMs ? proto.LeadMs : null,
        IsGuessing = proto.IsGuessing,
        Settings = proto.HasSettings ? proto.Settings : null,
        Faults = (NodeFaults)proto.Faults,
        SentAt = proto.HasSentAt ? proto.SentAt : null,
        ForwardClock = proto.HasForwardClockMs ? Valid.Clock(proto.ForwardClockMs) : null,
        Latency = proto.HasLatencyMs ? Valid.Clock(proto.LatencyMs) : null,
        Profile = new(proto.HasUrl ? proto.Url : null, proto.HasJournal ? proto.Journal : null),
        Own = Map(proto.Own),
        Seen = Map(proto.Seen),
    };

    public static FolderProgress? Map(Proto.FolderProgress? proto) =>
        proto is null ? null : new(proto.Incarnation, proto.Run, proto.Journal, proto.Event);

    public static PeerCluster Map(Proto.PeerCluster proto) => new(
        Valid.Node(proto.Node), proto.Incarnation, proto.Seat, (int)proto.Members, proto.Leader, proto.KnowsReceiver,
        proto.WantsAnswer);

    public static RingDigest Map(Proto.RingDigest proto) => new(Valid.Node(proto.Node), proto.Ring)
    {
        DefaultFrom = (int)Math.Min(proto.DefaultFrom, Version.MaxField + 1),
        Grace = proto.GraceS > 0 ? TimeSpan.FromSeconds(proto.GraceS) : null,
        IsRestoring = proto.IsRestoring,
        AwaitsApproval = proto.AwaitsApproval,
        Zone = proto.Zone.Length > 0 ? proto.Zone : null,
        Protocol = proto.Protocol,
    };

    public static RingNews Map(Proto.RingNews proto) => new(Valid.Node(proto.Node), proto.State, proto.IsAnswer)
    {
        DefaultFrom = (int)Math.Min(proto.DefaultFrom, Version.MaxField + 1),
        Grace = proto.GraceS > 0 ? TimeSpan.FromSeconds(proto.GraceS) : null,
        IsRestoring = proto.IsRestoring,
        AwaitsApproval = proto.AwaitsApproval,
        Zone = proto.Zone.Length > 0 ? proto.Zone : null,
        Protocol = proto.Protocol,
    };

    public static HintsPlease Map(Proto.HintsPlease proto) =>
        new(Valid.Node(proto.Node)) { WantsTurn = proto.HasWantsTurn ? proto.WantsTurn : null };

    public static HintsDelivered Map(Proto.HintsDelivered proto) =>
        new(Valid.Node(proto.Node), (int)Math.Min(proto.Count, int.MaxValue))
        {
            HasTurn = proto.HasIsYourTurn ? proto.IsYourTurn : null,
        };

    public static NodeReport Map(Proto.NodeReport proto)
    {
        try
        {
            var report = JsonSerializer.Deserialize(proto.Json.Span, AdminJson.Default.NodeReport)
                ?? throw new SerializationException("invalid NodeReport: null");
            return report with
            {
                Load = proto.Load is { } load ? LoadFormat.Read(load) : null,
                Overload = proto.Overload is { } overload ? LoadFormat.Read(overload) : null,
                FullWatches = proto.FullWatches is { } full ? LoadFormat.Read(full) : null,
                Slow = proto.SlowJson.IsEmpty
                    ? null
                    : JsonSerializer.Deserialize(proto.SlowJson.Span, AdminJson.Default.SlowReport),
                Observed = proto.Failures.Count > 0 ? report.Observed?.Select(WithFailure).ToList() : report.Observed,
            };
        }
        catch (JsonException cause)
        {
            throw new SerializationException($"invalid NodeReport: {cause.Message}", cause);
        }

        ObservedFault WithFailure(ObservedFault fault, int index) =>
            proto.Failures.ElementAtOrDefault(index) is { Length: > 0 } text ? fault with { Failure = text } : fault;
    }

    public static TimeSpan DeadlineOf(bool hasTimeout, uint timeoutMs, TimeSpan now) =>
        hasTimeout ? now + TimeSpan.FromMilliseconds(timeoutMs) : TimeSpan.MaxValue;
}
