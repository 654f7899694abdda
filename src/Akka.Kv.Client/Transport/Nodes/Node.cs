namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>A node's address, its queues, and whether calls avoid it.</summary>
internal sealed class Node(Uri url, int maxRequests, Func<UploadQueue> newUploads)
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(1);

    private readonly string _root = url.AbsoluteUri.TrimEnd('/');
    private readonly UploadQueue _smallUploads = newUploads();
    private readonly UploadQueue _largeUploads = newUploads();
    private readonly Lock _gate = new();
    private volatile int _isAvoided;
    private bool _isProbing;
    private TimeSpan _probeAt;
    private long _servedAt;
    private long _busyUntil;
    private long _failingSince = long.MaxValue;

    public Uri Url { get; } = url;

    /// <summary>For ordinary calls. A burst in one lane delays no call in another.</summary>
    public Lane MainLane { get; } = new(() => maxRequests);

    /// <summary>See <see cref="Deadline.IsUrgent"/>.</summary>
    public Lane UrgentLane { get; } = new(() => maxRequests);

    /// <summary>See <see cref="Deadline.FailsFast"/>.</summary>
    public Lane FastLane { get; } = new(() => maxRequests);

    /// <summary>When it last served a call. Probes do not count, since a ready node may lack a quorum.</summary>
    public TimeSpan ServedAt => new(Volatile.Read(ref _servedAt));

    /// <summary>Since when it has failed every call; <see cref="TimeSpan.MaxValue"/> if it served the last.</summary>
    public TimeSpan FailingSince => new(Volatile.Read(ref _failingSince));

    /// <summary>The end of the last pause that it has asked of any call. See <see cref="Failure.IsBusy"/>.</summary>
    public TimeSpan BusyUntil
    {
        get => new(Volatile.Read(ref _busyUntil));
        set => Volatile.Write(ref _busyUntil, value.Ticks);
    }

    /// <summary>It has failed, and not answered since.</summary>
    public bool IsAvoided => _isAvoided == 1;

    /// <summary>It has yet to answer a <see cref="RollCall"/>.</summary>
    public bool IsSuspect { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public NodeHealth Health => IsAvoided ? NodeHealth.Avoided : IsSuspect ? NodeHealth.Suspect : NodeHealth.Good;

    /// <summary>Null unless the last lookup of the <see cref="ReplicaRouter"/> has succeeded.</summary>
    public Share? Share { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>By how many milliseconds its clock is ahead of the client's, as far as is known.</summary>
    public long ClockOffset { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>
    /// <see cref="Uri"/> drops a <c>%20</c> at the end of a query that is not all ASCII, which would name another key.
    /// A node reads <c>+</c> as a space too.
    /// </summary>
    public Uri Resolve(string target) =>
        new(target.EndsWith("%20", StringComparison.Ordinal) ? $"{_root}{target[..^3]}+" : _root + target);

    public UploadQueue UploadsOf(int bodySize) => bodySize > UploadWindow.SmallBody ? _largeUploads : _smallUploads;

    /// <param name="upload">The bytes that the call holds of an upload window.</param>
    public void Served(TimeSpan now, int upload)
    {
        // Uploads fill their window also while they wait for a place behind other calls.
        if (MainLane.HasWaiters)
            _smallUploads.MovedAt = _largeUploads.MovedAt = now;
        else if (upload > 0)
            UploadsOf(upload).MovedAt = now;
        Volatile.Write(ref _servedAt, now.Ticks);
        Volatile.Write(ref _failingSince, long.MaxValue);
    }

    public void Failed(TimeSpan sentAt) =>
        Interlocked.CompareExchange(ref _failingSince, Math.Max(sentAt.Ticks, ServedAt.Ticks), long.MaxValue);

    /// <returns>True if it was in use until now.</returns>
    public bool Avoid(TimeSpan now, TimeSpan? retryAfter)
    {
        lock (_gate)
        {
            // A steady stream of failures must not put the probe off for ever.
            if (!IsAvoided || _isProbing)
                _probeAt = now + (retryAfter > ProbeInterval ? retryAfter.Value : ProbeInterval);
            return Interlocked.Exchange(ref _isAvoided, 1) == 0;
        }
    }

    /// <returns>True if it was avoided until now.</returns>
    public bool Restore() => IsAvoided && Interlocked.Exchange(ref _isAvoided, 0) == 1;

    /// <returns>True if the caller is to probe the node, and then to call <see cref="EndProbe"/>.</returns>
    public bool TryBeginProbe(TimeSpan now)
    {
        lock (_gate)
        {
            if (_isProbing || now < _probeAt)
                return false;
            _probeAt = now + ProbeInterval;
            return _isProbing = true;
        }
    }

    public void EndProbe()
    {
        lock (_gate)
            _isProbing = false;
    }

    public override string ToString() => _root;
}

/// <summary>A node's health as the client sees it, best first.</summary>
internal enum NodeHealth
{
    Good,
    Suspect,
    Avoided,
}
