using System.Buffers;
using Google.Protobuf;
using static KvMessages.Wire.RepairFields;

namespace KvMessages.Wire;

/// <summary>Maps <see cref="ReadChanges"/> and its reply to the classes generated from kv.proto, and back.</summary>
internal static class ChangeFormat
{
    public static Proto.ReadChanges Write(ReadChanges read, TimeSpan now)
    {
        var proto = new Proto.ReadChanges
        {
            Lengths = { read.Filter.Lengths },
            Hashes = { read.Filter.Hashes },
            Log = read.After.Log,
            Position = read.After.Position,
            HoldMs = (uint)read.Hold.TotalMilliseconds,
            Ring = read.Ring,
        };
        if (read.LaggingPrefix is { } lagging)
            proto.LaggingPrefix = ByteString.CopyFrom(lagging.Utf8.Span);
        if (ToProto.TimeoutOf(read, now) is { } timeout)
            proto.TimeoutMs = timeout;
        return proto;
    }

    public static ReadChanges Read(Proto.ReadChanges proto, TimeSpan now) => new(
        new ChangeFilter(Sorted(proto.Lengths), Sorted(proto.Hashes)), new ChangeCursor(proto.Log, proto.Position))
    {
        Hold = TimeSpan.FromMilliseconds(proto.HoldMs),
        LaggingPrefix = proto.HasLaggingPrefix
            ? KeyPrefix.Of(proto.LaggingPrefix.IsEmpty ? null : Valid.Key(proto.LaggingPrefix.Span))
            : null,
        Ring = proto.Ring,
        Deadline = FromProto.DeadlineOf(proto.HasTimeoutMs, proto.TimeoutMs, now),
    };

    public static Proto.Changes Write(Changes changes)
    {
        var proto = new Proto.Changes { IsGap = changes.IsGap, HasMore = changes.HasMore };
        (proto.Log, proto.Position) = changes.Next;
        proto.HeldMs = (uint)changes.HeldFor.TotalMilliseconds;
        var keys = new ArrayBufferWriter<byte>();
        foreach (var change in changes.Entries)
        {
            if (change.StaysAbsent)
                proto.StayAbsent.Add((uint)proto.Versions.Count);
            if (change.IsExpiry)
                proto.Expiries.Add((uint)proto.Versions.Count);
            if (change.IsSmall)
                proto.Small.Add((uint)proto.Versions.Count);
            keys.Write(change.Key.Utf8.Span);
            proto.KeyLengths.Add((uint)change.Key.Utf8.Length);
            proto.Versions.Add(change.Version.Value);
            proto.IsTombstone.Add(change.IsTombstone);
        }

        proto.Keys = UnsafeByteOperations.UnsafeWrap(keys.WrittenMemory);
        return proto;
    }

    public static Changes Read(Proto.Changes proto)
    {
        var changes = new Change[proto.Versions.Count];
        CheckLength("key_lengths", proto.KeyLengths.Count, changes.Length);
        CheckLength("is_tombstone", proto.IsTombstone.Count, changes.Length);
        CheckLength("keys", proto.Keys.Length, proto.KeyLengths.Sum(length => (long)length));
        var keys = proto.Keys.Span;
        for (var i = 0; i < changes.Length; i++)
        {
            var key = Valid.Key(keys[..(int)proto.KeyLengths[i]]);
            changes[i] = new Change(key, new Version(proto.Versions[i]), proto.IsTombstone[i]);
            keys = keys[key.Utf8.Length..];
        }

        Mark(changes, "stay_absent", proto.StayAbsent, static change => change with { StaysAbsent = true });
        Mark(changes, "expiries", proto.Expiries, static change => change with { IsExpiry = true });
        Mark(changes, "small", proto.Small, static change => change with { IsSmall = true });
        if (proto.Log == 0)
            throw new SerializationException("a page of changes names no log");
        return new Changes(changes, new(proto.Log, proto.Position))
        {
            IsGap = proto.IsGap,
            HasMore = proto.HasMore,
            HeldFor = TimeSpan.FromMilliseconds(proto.HeldMs),
        };
    }

    private static void Mark(Change[] changes, string field, IEnumerable<uint> positions, Func<Change, Change> mark)
    {
        foreach (var position in positions)
        {
            if (position >= changes.Length)
                throw new SerializationException($"{field} names change {position} of {changes.Length}");
            changes[position] = mark(changes[position]);
        }
    }

    private static uint[] Sorted(IEnumerable<uint> field)
    {
        var numbers = field.ToArray();
        for (var i = 1; i < numbers.Length; i++)
        {
            if (numbers[i - 1] >= numbers[i])
                throw new SerializationException($"number {i} of a change filter is out of order");
        }

        return numbers;
    }
}
