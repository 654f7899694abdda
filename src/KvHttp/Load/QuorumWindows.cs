namespace KvHttp.Load;

/// <summary>
/// The main window of one quorum's requests, and its bypasses. A request bypasses the full main window if its replicas
/// are prompt: they answer in time, and in less than half the time of the slowest ones that the quorum may need.
/// </summary>
internal sealed class QuorumWindows
{
    private readonly HttpSettings _settings;
    private readonly WindowLimits _limits;
    private readonly FairWindow _bypass;

    /// <summary>Transactions also wait for their slot and their group, whose replicas may be slow.</summary>
    private readonly FairWindow _transactionBypass;

    public QuorumWindows(
        Quorum quorum, HttpSettings settings, WindowLimits limits, Func<QuorumWindows, WindowLimits, FairWindow> create)
    {
        Quorum = quorum;
        _settings = settings;
        _limits = limits;
        Main = create(this, limits);
        var smaller = limits with { Coordinators = () => 4 * limits.Coordinators() };
        _bypass = create(this, smaller);
        _transactionBypass = create(this, smaller);
    }

    public Quorum Quorum { get; }

    public FairWindow Main { get; }

    public FairWindow[] All => [Main, _bypass, _transactionBypass];

    public bool IsFullFor(long cost) => Main.WaitingCost > 0 || Main.Load + cost > Main.Size;

    /// <summary>
    /// Whether the work's latency says anything about the window in which it ran. The main window is sized for the
    /// slowest replicas. By a baseline that prompt ones have set, a slow disk would look like a queue.
    /// </summary>
    public bool IsSampleOf(FairWindow window, in Work work) => window != Main || WindowOf(work, PromptWait()) == Main;

    public FairWindow WindowOf(in Work work) => IsFullFor(work.Cost) ? WindowOf(work, PromptWait()) : Main;

    public FairWindow WindowOf(in Work work, TimeSpan promptWait) =>
        promptWait <= TimeSpan.Zero || IsSlow(work, promptWait) ? Main
        : work.IsTransaction ? _transactionBypass
        : _bypass;

    /// <summary>The wait below which replicas are prompt now. The margin keeps jitter from counting.</summary>
    public TimeSpan PromptWait()
    {
        if (_limits.OverloadWait is not { } overloadWait)
            return TimeSpan.Zero;
        var slowest = WaitOf(new Target(Quorum));
        var timely = Main.UsualLatency + overloadWait;
        return TimeSpan.FromTicks(Math.Min(timely.Ticks, (slowest - overloadWait / 8).Ticks / 2));
    }

    /// <param name="target">Has one key, or none.</param>
    public TimeSpan WaitOf(Target target) =>
        _settings.QuorumWait(target.Key, target.IsLocal ? null : target.Quorum, _limits.IsOfWrites);

    private bool IsSlow(Work work, TimeSpan promptWait) => work.Target.Keys is { } keys
        ? keys.Any(key => WaitOf(new Target(work.Target.Quorum, key)) >= promptWait)
        : WaitOf(work.Target) >= promptWait;
}
