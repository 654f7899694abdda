using System.Collections.Concurrent;

namespace KvHttp.Load;

/// <summary>
/// The windows of one kind of work, such as writes, under one ceiling. Each quorum has its own windows, since the
/// replicas that a request must wait for decide how long it takes without any queue.
/// </summary>
/// <param name="onRefused">See <see cref="FairWindow"/>.</param>
internal sealed class WindowGroup(
    HttpSettings settings, WindowLimits limits, FairQueue queue, Action<string, long> onRefused)
{
    private readonly ConcurrentDictionary<Quorum, QuorumWindows> _byQuorum = [];

    /// <summary>Those of the latest request. Most nodes see only one quorum.</summary>
    private volatile QuorumWindows? _latest;

    public Ceiling Requests { get; } = new(limits.MaxRequests, FairWindows.Overloaded);

    /// <summary>Counts the windows that are in use, and the main window of the latest request.</summary>
    public long Size => _latest is { Main: var main }
        ? Windows.Where(window => window == main || window.Load > 0).Sum(window => window.Size)
        : limits.OverloadWait is null ? limits.MaxSize : limits.FirstSize;

    public long Load => Windows.Sum(window => window.Load);

    private IEnumerable<FairWindow> Windows => _byQuorum.Values.SelectMany(windows => windows.All);

    public QuorumWindows Of(Quorum quorum)
    {
        if (_latest is { } latest && latest.Quorum == quorum)
            return latest;
        return _latest = _byQuorum.TryGetValue(quorum, out var known) ? known : _byQuorum.GetOrAdd(quorum, Create);
    }

    /// <param name="timeout">The request's remaining time, of which it may wait for half.</param>
    public ValueTask<Turn> EnterAsync(in Requester from, in Work work, TimeSpan timeout)
    {
        var flow = Of(work.Target.Quorum).WindowOf(work).FlowOf(from.Client, work);
        return flow.Window.TryEnter(flow, work, out var turn)
            ? new(turn)
            : queue.WaitAsync(new QueuedWork(flow, work, queue.Now, timeout), from);
    }

    private QuorumWindows Create(Quorum quorum) => new(
        quorum, settings, limits,
        (owner, bounds) => new FairWindow(this, owner, bounds, queue, settings.TimeProvider, onRefused));
}
