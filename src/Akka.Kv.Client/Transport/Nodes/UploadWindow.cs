namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// The limit on the bytes that are on their way to one node: a floor, plus a credit for what the node has just
/// confirmed. Without it, a burst of uploads on a slow link would all time out together, each with an unknown outcome.
/// Not for concurrent use.
/// </summary>
/// <param name="urls">How many the client has. Their uploads share one link, and so one floor.</param>
internal sealed class UploadWindow(int urls, TimeSpan attemptTimeout)
{
    /// <summary>Bodies up to this size have a window of their own, and so never wait for a large one.</summary>
    public const int SmallBody = 2 << 10;

    /// <summary>A link of 1 Mbit/s carries this much in a second.</summary>
    private const long SharedFloor = 128 << 10;

    private readonly long _floor = Math.Max(1, SharedFloor / urls);
    private readonly TimeSpan _interval = attemptTimeout * 0.4;
    private readonly PriorityQueue<(int Bytes, (long InFlight, long Number) Rank), TimeSpan> _bySendTime = new();
    private readonly SortedSet<(long InFlight, long Number)> _byInFlight = [];
    private long _deliveredBytes;
    private long _deliveries;

    /// <summary>The default limit on a node's requests keeps smaller bodies within the floor.</summary>
    public static bool IsNeededBy(int bodySize, int urls) => bodySize > SmallBody / urls;

    /// <summary>Records an upload that the node has served.</summary>
    /// <param name="inFlight">The bytes in flight to the node when the upload began, its own included.</param>
    public void Delivered(int bytes, TimeSpan sentAt, long inFlight)
    {
        var rank = (inFlight, ++_deliveries);
        _bySendTime.Enqueue((bytes, rank), sentAt);
        _byInFlight.Add(rank);
        _deliveredBytes += bytes;
    }

    /// <summary>An upload may start while fewer bytes than this are in flight.</summary>
    public long Limit(TimeSpan now)
    {
        while (_bySendTime.TryPeek(out var oldest, out var sentAt) && now - sentAt > _interval)
        {
            _bySendTime.Dequeue();
            _byInFlight.Remove(oldest.Rank);
            _deliveredBytes -= oldest.Bytes;
        }

        // Uploads that went one by one do not show that the link carries them all at once.
        var credit = _byInFlight.Count == 0 ? 0 : Math.Min(_deliveredBytes, _byInFlight.Max.InFlight);
        return _floor + (credit * 3 / 2);
    }
}
