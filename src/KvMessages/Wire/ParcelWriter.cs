using Google.Protobuf;
using KvMessages.Peer;

namespace KvMessages.Wire;

/// <summary>Fills one <see cref="Parcel"/> after the other.</summary>
/// <param name="run">The sender's run: a number that changes with each start of its node.</param>
public sealed class ParcelWriter(uint run)
{
    /// <summary>The size of the four fields before the items, with their tags.</summary>
    internal const int HeadSize = 2 * (1 + sizeof(uint)) + 2 * (1 + sizeof(ulong));

    private Proto.Parcel _parcel = new();

    /// <summary>The parcel's size so far, in bytes.</summary>
    public int Size { get; private set; } = HeadSize;

    public bool IsEmpty => Size == HeadSize;

    /// <param name="number">The request's number; its reply carries the same one.</param>
    /// <param name="message">A <see cref="ReplicaRequest"/> or a <see cref="ReplicaReply"/>.</param>
    /// <param name="now">The time of the clock that deadlines refer to.</param>
    /// <param name="limit">The most bytes that the parcel may have.</param>
    /// <returns>False if the message does not fit; the parcel is then unchanged.</returns>
    /// <exception cref="SerializationException">The message never leaves its node, or the receiver would refuse
    /// it.</exception>
    public bool TryAdd(uint number, object message, TimeSpan now, int limit)
    {
        var body = UnsafeByteOperations.UnsafeWrap(MessageFormat.Write(message, now));
        var item = new Proto.ParcelItem { Number = number, Message = body };
        if (message is ReplicaRequest)
            item.Question = MessageFormat.ManifestOf(message);
        else
            item.Answer = MessageFormat.ManifestOf(message);
        var size = Size + EntryFormat.SizeOfField(item.CalculateSize());
        if (size > limit)
            return false;
        _parcel.Items.Add(item);
        Size = size;
        return true;
    }

    /// <summary>Returns the parcel and begins the next one.</summary>
    /// <param name="askedBy">The receiver's run whose requests this parcel answers.</param>
    /// <param name="sent">The bytes of all parcels to the receiver, this one included.</param>
    /// <param name="taken">The value of <c>sent</c> in the last parcel that came from the receiver.</param>
    public Parcel Take(uint askedBy, ulong sent = 0, ulong taken = 0) => Take(askedBy, sent, taken, ringTime: null);

    /// <param name="ringTime">See <see cref="ParcelReader.RingTime"/>. <see cref="Size"/> does not count it.</param>
    internal Parcel Take(uint askedBy, ulong sent, ulong taken, ToldTime? ringTime)
    {
        var head = new Proto.Parcel { Run = run, AskedBy = askedBy, Sent = sent, Taken = taken };
        if (ringTime is { } told)
        {
            head.RingTime = told.Time;
            head.RingName = told.Ring;
        }

        // Two messages in a row read as one. A single one would have its items before the time.
        var headSize = head.CalculateSize();
        var bytes = GC.AllocateUninitializedArray<byte>(headSize + Size - HeadSize);
        head.WriteTo(bytes.AsSpan(0, headSize));
        _parcel.WriteTo(bytes.AsSpan(headSize));
        _parcel = new Proto.Parcel();
        Size = HeadSize;
        return new Parcel(bytes);
    }
}
