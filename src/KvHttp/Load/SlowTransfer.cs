namespace KvHttp.Load;

/// <summary>
/// Watches the upload or download of a large value. A client may be slow while there is memory to spare, but not
/// while other requests wait for it or are refused.
/// </summary>
internal sealed class SlowTransfer : IDisposable
{
    private const int Mebibyte = 1 << 20;

    /// <summary>How often a transfer is checked in the time that a mebibyte may take.</summary>
    private const int Checks = 30;

    /// <summary>A sender has stalled after so many. Unlike time, checks do not add up while the node pauses.</summary>
    private const int SilentChecks = 6;

    private readonly CancellationTokenSource _cutOff = new();
    private readonly MemoryBudget _budget;
    private readonly TimeProvider _time;
    private readonly TimeSpan _due;
    private readonly ITimer _timer;
    private long _shortages;
    private int _silence;

    /// <param name="isUpload">The caller reports its <see cref="Progress"/>, so a stall is noticed early.</param>
    public SlowTransfer(MemoryBudget budget, HttpSettings settings, long bytes, bool isUpload = false)
        : this(budget, settings, TimeFor(Math.Max(bytes, Mebibyte), settings), isUpload)
    {
    }

    public SlowTransfer(MemoryBudget budget, HttpSettings settings, TimeSpan allowed, bool isUpload = false)
    {
        _budget = budget;
        _shortages = budget.Shortages;
        _time = settings.TimeProvider;
        _due = _time.GetElapsedTime(0) + allowed;
        var period = TimeSpan.FromMilliseconds(Math.Ceiling(settings.SlowTransfer.TotalMilliseconds / Checks));
        _timer = _time.CreateTimer(_ => Check(isUpload), null, isUpload ? period : allowed, period);
    }

    /// <summary>Cancelled when the transfer must give up its memory.</summary>
    public CancellationToken CutOff => _cutOff.Token;

    /// <summary>The part of the allowed time that is not used yet.</summary>
    public TimeSpan Left => TimeSpan.FromTicks(Math.Max(0, (_due - _time.GetElapsedTime(0)).Ticks));

    public static TimeSpan TimeFor(long bytes, HttpSettings settings) =>
        settings.SlowTransfer * ((double)bytes / Mebibyte);

    public void Progress() => Volatile.Write(ref _silence, 0);

    /// <summary>Leaves the token's source alone: it holds no resource, and a last check may still be running.</summary>
    public void Dispose() => _timer.Dispose();

    private void Check(bool isUpload)
    {
        if (isUpload && Interlocked.Increment(ref _silence) < SilentChecks && Left > TimeSpan.Zero)
            return;
        var shortages = _budget.Shortages;
        if (Interlocked.Exchange(ref _shortages, shortages) != shortages || _budget.IsShort)
            _cutOff.Cancel();
    }
}
