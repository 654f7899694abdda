using System.Text.Json;
using Google.Protobuf;
using KvMessages.Admin;
using KvMessages.Peer;

namespace KvMessages.Wire;

/// <summary>
/// Maps our messages to the classes generated from kv.proto. It leaves out the entries that a message carries:
/// <see cref="EntryFormat"/> writes those.
/// </summary>
internal static class ToProto
{
    public static Proto.WriteReplica Map(WriteReplica write, TimeSpan now)
    {
        var proto = new Proto.WriteReplica
        {
            IsWriteBack = write.IsWriteBack,
            Ring = write.Ring,
            RingId = write.RingId,
            MustHold = write.MustHold,
        };
        if (write.Trace is { } trace)
            proto.Trace = trace;
        if (TimeoutOf(write, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static Proto.ReadReplica Map(ReadReplica read, TimeSpan now)
    {
        var proto = new Proto.ReadReplica
        {
            Key = Wrap(read.Target),
            Known = read.Known.Value,
            IsOfVersion = read.IsOfVersion,
            AwaitsPromise = read.AwaitsPromise,
            Ring = read.Ring,
        };
        if (read.Trace is { } trace)
            proto.Trace = trace;
        if (TimeoutOf(read, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static Proto.ReplaceReplica Map(ReplaceReplica replace, TimeSpan now)
    {
        var replaced = Valid.Version(replace.Replaced.Value);
        var proto = new Proto.ReplaceReplica { Replaced = replaced.Value, Ring = replace.Ring };
        if (replace.Trace is { } trace)
            proto.Trace = trace;
        if (TimeoutOf(replace, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static Proto.PrepareReplica Map(PrepareReplica prepare, TimeSpan now)
    {
        var proto = new Proto.PrepareReplica
        {
            Key = Wrap(prepare.Target),
            Ballot = Valid.Ballot(prepare.Ballot.Value).Value,
            Attempt = prepare.Attempt.Value,
            Ring = prepare.Ring,
        };
        if (prepare.Trace is { } trace)
            proto.Trace = trace;
        if (TimeoutOf(prepare, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static Proto.Promised Map(Promised promised) => new()
    {
        ShownAs = { promised.ShownAs.Select(version => Valid.Version(version.Value).Value) },
        MayHaveForgotten = promised.MayHaveForgotten,
    };

    public static Proto.Superseded Map(Superseded superseded) => new()
    {
        Version = Valid.Version(superseded.Version.Value).Value,
        MayHaveBeenShown = superseded.MayHaveBeenShown,
        IsPromised = superseded.IsPromised,
        IsOverwritten = superseded.IsOverwritten,
    };

    public static Proto.OtherRing Map(OtherRing other) =>
        new() { Ring = other.Ring, Id = other.Id, Identity = other.Identity };

    public static Proto.ReplicaFailed Map(ReplicaFailed failed) =>
        new() { Reason = failed.Reason, Kind = (uint)failed.Kind };

    public static Proto.ScanPage Map(ScanPage scan, TimeSpan now)
    {
        var proto = new Proto.ScanPage
        {
            Start = Wrap(scan.Start),
            AfterStart = scan.AfterStart,
            End = Wrap(scan.End),
            MaxEntries = (uint)scan.MaxEntries,
            MaxBytes = (uint)scan.MaxBytes,
            KeysOnly = scan.KeysOnly,
            OmitsLargeValues = scan.OmitsLargeValues,
            WantsSizes = scan.WantsSizes,
            Ring = scan.Ring,
        };
        if (scan.ScanFilter is { } filter)
            ScanFields.Write(filter, proto);
        if (scan.LiveAt is { } liveAt)
            proto.LiveAt = liveAt;
        if (TimeoutOf(scan, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static Proto.Entry Map(Entry entry)
    {
        var key = Wrap(entry.Key);
        var stored = Wrap(EntryCodec.ToBytes(entry));
        return new Proto.Entry { Key = key, Stored = stored, Checksum = RowChecksum.Of(key.Span, stored.Span) };
    }

    public static Proto.PeerHello Map(PeerHello hello)
    {
        var proto = new Proto.PeerHello { Node = hello.Node, Incarnation = hello.Incarnation };
        proto.Protocol = hello.Protocol;
        proto.Own = Map(hello.Own);
        proto.Seen = Map(hello.Seen);
        if (hello.Answer is { } answer)
        {
            proto.Answer = Map(answer);
            proto.HeldMs = (uint)hello.HeldFor;
        }

        if (hello.AskedAt is { } askedAt)
            proto.AskedAt = askedAt;
        return proto;
    }

    public static Proto.PeerAlive Map(PeerAlive alive)
    {
        var proto = new Proto.PeerAlive { Node = alive.Node, Incarnation = alive.Incarnation, Time = alive.Time };
        proto.Protocol = alive.Protocol;
        proto.Own = Map(alive.Own);
        proto.Seen = Map(alive.Seen);
        proto.Faults = (uint)alive.Faults;
        if (alive.SentAt is { } sentAt)
            proto.SentAt = sentAt;
        if (alive.ForwardClock is { } clock)
            proto.ForwardClockMs = clock.Ticks / TimeSpan.TicksPerMillisecond;
        if (alive.Latency is { } latency)
            proto.LatencyMs = uint.CreateSaturating(latency.TotalMilliseconds);
        if (alive.RingTime is { } ringTime)
            proto.RingTime = ringTime;
        if (alive.Lead is { } lead)
            proto.LeadMs = lead;
        proto.IsGuessing = alive.IsGuessing;
        if (alive.Settings is { } settings)
            proto.Settings = settings;
        if (alive.Profile.Url is { } url)
            proto.Url = url;
        if (alive.Profile.Journal is { } journal)
            proto.Journal = journal;
        if (alive.AskedAt is { } askedAt)
            proto.AskedAt = askedAt;
        return proto;
    }

    private static Proto.FolderProgress? Map(FolderProgress? progress) => progress is null ? null : new()
    {
        Incarnation = progress.Incarnation,
        Run = progress.Run,
        Journal = progress.Journal,
        Event = progress.Event,
    };

    public static Proto.PeerCluster Map(PeerCluster cluster) => new()
    {
        Node = cluster.Node,
        Incarnation = cluster.Incarnation,
        Seat = cluster.Seat,
        Members = (uint)cluster.Members,
        Leader = cluster.Leader,
        KnowsReceiver = cluster.KnowsReceiver,
        WantsAnswer = cluster.WantsAnswer,
    };

    public static Proto.HintsPlease Map(HintsPlease please)
    {
        var proto = new Proto.HintsPlease { Node = please.Node };
        if (please.WantsTurn is { } wantsTurn)
            proto.WantsTurn = wantsTurn;
        return proto;
    }

    public static Proto.HintsDelivered Map(HintsDelivered delivered)
    {
        var proto = new Proto.HintsDelivered { Node = delivered.Node, Count = (uint)delivered.Count };
        if (delivered.HasTurn is { } hasTurn)
            proto.IsYourTurn = hasTurn;
        return proto;
    }

    public static Proto.NodeReport Map(NodeReport report) => new()
    {
        Json = Wrap(JsonSerializer.SerializeToUtf8Bytes(report, AdminJson.Default.NodeReport)),
        Load = report.Load is { } load ? LoadFormat.Write(load) : null,
        Overload = report.Overload is { } overload ? LoadFormat.Write(overload) : null,
        Failures = { FailuresIn(report.Observed ?? []) },
        FullWatches = report.FullWatches is { } full ? LoadFormat.Write(full) : null,
        SlowJson = report.Slow is { } slow
            ? Wrap(JsonSerializer.SerializeToUtf8Bytes(slow, AdminJson.Default.SlowReport))
            : ByteString.Empty,
    };

    /// <summary>Milliseconds until the deadline, rounded down; null = there is no deadline.</summary>
    public static uint? TimeoutOf(ReplicaRequest request, TimeSpan now) => request.Deadline == TimeSpan.MaxValue
        ? null
        : (uint)Math.Clamp((request.Deadline - now).Ticks / TimeSpan.TicksPerMillisecond, 0, uint.MaxValue);

    public static ByteString Wrap(Key? key) => key is null ? ByteString.Empty : Wrap(key.Utf8);

    private static IEnumerable<string> FailuresIn(IReadOnlyList<ObservedFault> faults) =>
        faults.Any(fault => fault.Failure is not null) ? faults.Select(fault => fault.Failure ?? "") : [];

    private static ByteString Wrap(ReadOnlyMemory<byte> bytes) => UnsafeByteOperations.UnsafeWrap(bytes);

    public static Proto.RingDigest Map(RingDigest digest) => new()
    {
        Node = digest.Node,
        Ring = digest.Ring,
        DefaultFrom = (uint)digest.DefaultFrom,
        GraceS = uint.CreateSaturating(digest.Grace?.TotalSeconds ?? 0),
        IsRestoring = digest.IsRestoring,
        AwaitsApproval = digest.AwaitsApproval,
        Zone = digest.Zone ?? "",
        Protocol = digest.Protocol,
    };

    public static Proto.RingNews Map(RingNews news) => new()
    {
        Node = news.Node,
        State = news.State,
        IsAnswer = news.IsAnswer,
        DefaultFrom = (uint)news.DefaultFrom,
        GraceS = uint.CreateSaturating(news.Grace?.TotalSeconds ?? 0),
        IsRestoring = news.IsRestoring,
        AwaitsApproval = news.AwaitsApproval,
        Zone = news.Zone ?? "",
        Protocol = news.Protocol,
    };
}
