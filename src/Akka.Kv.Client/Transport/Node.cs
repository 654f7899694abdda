namespace Akka.Kv.Client.Transport;

/// <summary>A node's address, and whether calls avoid it.</summary>
internal sealed class Node(Uri url)
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(1);

    private readonly string _root = url.AbsoluteUri.TrimEnd('/');
    private readonly Lock _gate = new();
    private volatile int _isAvoided;
    private bool _isProbing;
    private TimeSpan _probeAt;

    public Uri Url { get; } = url;

    /// <summary>It has failed, and not answered since.</summary>
    public bool IsAvoided => _isAvoided == 1;

    /// <summary>By how many milliseconds its clock is ahead of the client's, as far as is known.</summary>
    public long ClockOffset { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public Uri Resolve(string target) => new(_root + target);

    /// <returns>True if it was in use until now.</returns>
    public bool Avoid(TimeSpan now, TimeSpan? retryAfter)
    {
        lock (_gate)
        {
            _probeAt = now + (retryAfter > ProbeInterval ? retryAfter.Value : ProbeInterval);
            return Interlocked.Exchange(ref _isAvoided, 1) == 0;
        }
    }

    /// <returns>True if it was avoided until now.</returns>
    public bool Restore() => IsAvoided && Interlocked.Exchange(ref _isAvoided, 0) == 1;

    /// <returns>True if the caller is to probe the node, and then to call <see cref="EndProbe"/>.</returns>
    public bool TryBeginProbe(TimeSpan now)
    {
        if (!IsAvoided)
            return false;
        lock (_gate)
        {
            if (_isProbing || now < _probeAt)
                return false;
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
