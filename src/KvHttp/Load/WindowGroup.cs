namespace KvHttp.Load;

/// <summary>The main window of the reads or of the writes, and its bypasses. They share one ceiling.</summary>
internal sealed class WindowGroup
{
    private readonly TimeProvider _time;
    private readonly BypassRule? _rule;
    private readonly FairWindow[] _windows;
    private ITimer? _regrouping;
    private int _isRegroupingDue;

    public WindowGroup(HttpSettings settings, bool isWrite, Action<string, long> onRefused)
    {
        var limits = isWrite ? WindowLimits.OfWrites(settings) : WindowLimits.OfReads(settings);
        var bypass = limits with { FirstSize = limits.FirstSize / 4 };
        _time = settings.TimeProvider;
        _rule = settings.OverloadWait is { } wait ? new BypassRule(settings, wait, isWrite) : null;
        CreatedAt = _time.GetTimestamp();
        Requests = new Lane(limits.MaxRequests, FairWindows.Overloaded);
        _windows = [.. new[] { limits, bypass, bypass }.Select(each => new FairWindow(each, _time, onRefused, this))];
    }

    public long CreatedAt { get; }

    public Lane Requests { get; }

    public FairWindow Main => _windows[0];

    public long Size => Main.Size;

    public long Load => _windows.Sum(window => window.Load);

    public int Waiting => _windows.Sum(window => window.Waiting);

    public FairWindow WindowOf(in Work work)
    {
        _rule?.Note(work.Target.Quorum, _time.GetElapsedTime(CreatedAt));
        return _rule is not null && IsFullFor(work.Cost) ? WindowOf(work, _rule.PromptWait()) : Main;
    }

    /// <returns>Tells which parts of so much work may bypass the main window; null if none needs to.</returns>
    public Func<Target, bool>? BypassFor(long cost) =>
        IsFullFor(cost) && _rule?.PromptWait() is { Ticks: > 0 } wait ? target => _rule.Allows(target, wait) : null;

    public void OnReturned(FairWindow by)
    {
        foreach (var window in _windows)
        {
            if (window != by && window.Waiting > 0)
                window.Admit();
        }
    }

    /// <summary>Replicas may turn out to be slow only while a request is already waiting.</summary>
    public void OnQueued()
    {
        if (_rule is null || Interlocked.Exchange(ref _isRegroupingDue, 1) == 1)
            return;
        _regrouping ??= _time.CreateTimer(_ => Regroup(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _regrouping.Change(FairWindow.LongWait, Timeout.InfiniteTimeSpan);
    }

    private void Regroup()
    {
        var wait = _rule!.PromptWait();
        foreach (var window in _windows)
            window.Regroup(work => WindowOf(work, wait));
        Interlocked.Exchange(ref _isRegroupingDue, 0);
        if (Waiting > 0)
            OnQueued();
    }

    private bool IsFullFor(long cost) => Main.Waiting > 0 || Main.Load + cost > Main.Size;

    /// <summary>Transactions have their own bypass, since they also wait for their slot and their group.</summary>
    private FairWindow WindowOf(in Work work, TimeSpan promptWait) =>
        _rule!.Allows(work.Target, promptWait) ? _windows[work.IsTransaction ? 2 : 1] : Main;
}
