using System.Runtime.InteropServices;
using System.Runtime.Serialization;
using KvMessages.Admin;
using KvMessages.Peer;
using KvMessages.Repair;
using KvMessages.Replica;
using static KvMessages.Wire.ProtoParser;

namespace KvMessages.Wire;

/// <summary>
/// Converts every message for the wire or the journal to the bytes of kv.proto and back; read this file first. The
/// manifest names a message's type. Journals store it beside every event, so it never changes and is never reused.
/// "P" is taken: it named a snapshot of all entries of a partition.
/// </summary>
internal static class MessageFormat
{
    /// <exception cref="SerializationException">The object is none of our messages.</exception>
    public static string ManifestOf(object message) => message switch
    {
        WriteReplica => "W",
        ReplaceReplica => "RR",
        Journaled => "J",
        ReadReplica => "R",
        Held => "H",
        Confirmed => "C",
        PrepareReplica => "PR",
        Promised => "PM",
        Entry => "E",
        Superseded => "S",
        ReplicaFailed => "F",
        OtherRing => "OR",
        EntryGroup => "G",
        FlushedUpTo => "U",
        EventRefused => "ER",
        ScanPage => "SP",
        ScannedPage => "PG",
        PeerAlive => "PA",
        PeerHello => "PH",
        RingDigest => "RD",
        RingNews => "RN",
        HintsPlease => "HP",
        HintsDelivered => "HD",
        PeerCluster => "PC",
        DescribeNode => "DN",
        NodeReport => "NR",
        Parcel => "PL",
        RepairReplica => "RP",
        PurgeReplica => "PU",
        ReadRoots => "TR",
        ReadLeaves => "TL",
        ReadStamps => "TS",
        RaiseMarks => "TM",
        Roots => "RO",
        Leaves => "LE",
        Stamps => "ST",
        MarksRaised => "MR",
        ReadChanges => "RC",
        Changes => "CH",
        _ => throw Foreign(message),
    };

    /// <param name="now">The time of the clock that deadlines refer to.</param>
    /// <exception cref="SerializationException">The object is none of our messages, or one that the receiver would
    /// refuse.</exception>
    public static byte[] Write(object message, TimeSpan now = default) => message switch
    {
        WriteReplica write => EntryFormat.Write([write.Entry], ToProto.Map(message, now)),
        ReplaceReplica replace => EntryFormat.Write([replace.Entry], ToProto.Map(message, now)),
        RepairReplica repair => EntryFormat.Write([repair.Entry], ToProto.Map(message, now)),
        Held { Entry: { } entry } => EntryFormat.Write([entry], ToProto.Map(message, now)),
        Promised { Entry: { } entry } => EntryFormat.Write([entry], ToProto.Map(message, now)),
        ScannedPage page => EntryFormat.Write([.. page.Entries], ToProto.Map(message, now)),
        EntryGroup group => GroupFormat.Write(group),
        Parcel parcel => WholeArray(parcel.Bytes),
        _ => EntryFormat.Write([], ToProto.Map(message, now)),
    };

    /// <summary>
    /// Reads a message. Entries' values are slices of <paramref name="bytes"/>: nobody may change them afterwards.
    /// </summary>
    /// <param name="now">The time of the clock that deadlines will refer to.</param>
    /// <exception cref="SerializationException">The manifest is unknown, or the bytes are no such message.</exception>
    public static object Read(byte[] bytes, string manifest, TimeSpan now = default) => manifest switch
    {
        "W" => FromProto.Map(Parse<Proto.WriteReplica>(bytes, out var entries), entries, now),
        "RR" => FromProto.Map(Parse<Proto.ReplaceReplica>(bytes, out var entries), entries, now),
        "J" => new Journaled(Valid.Version(Parse<Proto.Journaled>(bytes).Version)),
        "R" => FromProto.Map(Parse<Proto.ReadReplica>(bytes), now),
        "H" => new Held(EntriesOf<Proto.Held>(bytes) is [.., var entry] ? entry : null),
        "C" => new Confirmed(Valid.Version(Parse<Proto.Confirmed>(bytes).Version)),
        "PR" => FromProto.Map(Parse<Proto.PrepareReplica>(bytes), now),
        "PM" => FromProto.Map(Parse<Proto.Promised>(bytes, out var entries), entries),
        "E" => EntryFormat.Read(bytes),
        "S" => FromProto.Map(Parse<Proto.Superseded>(bytes)),
        "F" => FailureFormat.Read(Parse<Proto.ReplicaFailed>(bytes)),
        "OR" => FromProto.Map(Parse<Proto.OtherRing>(bytes)),
        "G" => GroupFormat.Read(bytes),
        "U" => FromProto.Map(Parse<Proto.FlushedUpTo>(bytes)),
        "ER" => FromProto.Map(Parse<Proto.EventRefused>(bytes)),
        "SP" => FromProto.Map(Parse<Proto.ScanPage>(bytes), now),
        "PG" => FromProto.Map(Parse<Proto.ScannedPage>(bytes, out var entries), entries),
        "PA" => FromProto.Map(Parse<Proto.PeerAlive>(bytes)),
        "PH" => FromProto.Map(Parse<Proto.PeerHello>(bytes)),
        "RD" => FromProto.Map(Parse<Proto.RingDigest>(bytes)),
        "RN" => FromProto.Map(Parse<Proto.RingNews>(bytes)),
        "HP" => new HintsPlease(Valid.Node(Parse<Proto.HintsPlease>(bytes).Node)),
        "HD" => FromProto.Map(Parse<Proto.HintsDelivered>(bytes)),
        "PC" => FromProto.Map(Parse<Proto.PeerCluster>(bytes)),
        "DN" => LoadFormat.Read(Parse<Proto.DescribeNode>(bytes)),
        "NR" => FromProto.Map(Parse<Proto.NodeReport>(bytes)),
        "PL" => new Parcel(bytes),
        "RP" => RepairRequestFormat.Read(Parse<Proto.RepairReplica>(bytes, out var entries), entries, now),
        "PU" => RepairRequestFormat.Read(Parse<Proto.PurgeReplica>(bytes), now),
        "TR" => RepairRequestFormat.Read(Parse<Proto.ReadRoots>(bytes), now),
        "TL" => RepairRequestFormat.Read(Parse<Proto.ReadLeaves>(bytes), now),
        "TS" => RepairRequestFormat.Read(Parse<Proto.ReadStamps>(bytes), now),
        "TM" => RepairRequestFormat.Read(Parse<Proto.RaiseMarks>(bytes), now),
        "RO" => TreeReplyFormat.Read(Parse<Proto.Roots>(bytes)),
        "LE" => TreeReplyFormat.Read(Parse<Proto.Leaves>(bytes)),
        "ST" => TreeReplyFormat.Read(Parse<Proto.Stamps>(bytes)),
        "MR" => new MarksRaised(),
        "RC" => ChangeFormat.Read(Parse<Proto.ReadChanges>(bytes), now),
        "CH" => ChangeFormat.Read(Parse<Proto.Changes>(bytes)),
        _ => throw new UnknownManifestException(manifest),
    };

    public static byte[] WholeArray(ReadOnlyMemory<byte> bytes) =>
        MemoryMarshal.TryGetArray(bytes, out var part) && part.Count == part.Array!.Length
            ? part.Array
            : bytes.ToArray();

    public static SerializationException Foreign(object message) =>
        new($"{message.GetType()} is a local message and has no format in kv.proto");
}
