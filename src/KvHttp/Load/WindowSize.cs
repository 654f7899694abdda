namespace KvHttp.Load;

/// <summary>
/// Decides how much work a node has in flight. By Little's law, the load divided by its latency is the rate at which
/// the ring works for this node, whatever limits it. The window is that rate times a target latency: what requests take
/// without load, plus half of <paramref name="overloadWait"/>. It grows while answers beat the target, and shrinks once
/// they miss it by as much again.
/// </summary>
internal sealed class WindowSize(WindowLimits limits, TimeSpan overloadWait)
{
    /// <summary>No window is inferred from a load that is smaller by more than this factor.</summary>
    private const int MaxGrowth = 4;

    /// <summary>Unlike a lone write, one among many first waits for the commit that is under way.</summary>
    private const double BusyFactor = 1.5;

    /// <summary>A missed deadline hides the real latency, and a few misses must outweigh many timely answers.</summary>
    private const int MissFactor = 3;

    private readonly double _allowance = overloadWait.TotalSeconds / 2;
    private readonly Baseline _baseline = new(overloadWait);
    private Averages? _recent;

    /// <summary>Up to here the window grows quickly: half of the load at which answers last turned late.</summary>
    private long _safeSize = limits.MaxSize;

    /// <summary>Null if the window has not shrunk since it last started over.</summary>
    private Shrinking? _shrinking;

    private TimeSpan? _lateSince;
    private TimeSpan _calmAt;
    private TimeSpan _overloadedUntil;
    private long _period;
    private bool _wasMeasuredSlow;

    public long Current => _baseline.IsMeasuring ? limits.MinSize : Size;

    /// <summary>What a trip takes without a queue. Any thread may read it.</summary>
    public TimeSpan UsualLatency => TimeSpan.FromSeconds(UsualFor(trips: 1));

    /// <summary>The first size depends on the ring, which a starting node has not loaded yet.</summary>
    private long Size { get => field > 0 ? field : limits.FirstSize; set; }

    /// <summary>Whether a request has recently waited in vain, or missed its deadline.</summary>
    public bool IsOverloaded(TimeSpan now) => now < _overloadedUntil;

    /// <summary>How long work takes at the measured rate with this load in flight; null before any answer.</summary>
    public TimeSpan? TimeFor(in Work work, long load = 0)
    {
        if (_recent is not { } recent)
            return null;
        // The latest answers are quicker than the next ones while a window fills.
        var expected = Math.Max(recent.Latency * Math.Max(1, load / recent.Load), TargetFor(recent.Trips));
        return recent.Scale(BusyFactor * expected, work);
    }

    /// <summary>Without overload, work needs less of a margin. A late transaction would leave keys locked.</summary>
    public bool WouldMiss(in Work work, TimeSpan deadline, TimeSpan now) =>
        (IsOverloaded(now) || work.IsTransaction ? TimeFor(work) : SteadyTimeFor(work)) >= deadline - now;

    /// <summary>Whether the window has had room for so long that its size says little about the ring.</summary>
    public bool IsOutdated(TimeSpan now) => now >= _calmAt;

    /// <summary>A request has found no room. An outdated window starts over from what the hardware can take.</summary>
    public void OnFull(TimeSpan now, in Work work)
    {
        if (IsOutdated(now))
        {
            Size = Math.Max(limits.StartSizeFor(work), work.IsLarge ? Math.Min(Size, limits.RoomOfDisks()) : Size);
            _safeSize = limits.MaxSize;
            _lateSince = null;
            _shrinking = null;
        }

        PostponeCalm(now);
    }

    /// <summary>A request has waited long and in vain, for its turn or for its answer.</summary>
    public void OnOverload(TimeSpan now)
    {
        PostponeCalm(now);
        _overloadedUntil = now + 4 * overloadWait;
    }

    /// <summary>
    /// Overloaded nodes measure the <see cref="Baseline"/> at the same times of day. Otherwise each would take the
    /// others' queue for slow hardware, and add its own allowance on top. Only every fourth time do all take part.
    /// </summary>
    public void Advance(TimeSpan now, DateTimeOffset timeOfDay)
    {
        var (period, intoPeriod) = Math.DivRem(timeOfDay.UtcTicks, 10 * overloadWait.Ticks);
        var drain = TimeSpan.FromSeconds(Math.Min(_recent?.Latency ?? 0, 6 * _allowance));
        // A period has just begun.
        var isDue = period != _period && intoPeriod < overloadWait.Ticks;
        // The smallest window has nothing to lose by measuring, and in every fourth period no overloaded one is spared.
        var isRequired = Size == limits.MinSize || (IsOverloaded(now) && period % 4 == 0);
        // In the other periods, an overloaded window measures only if that costs little.
        if (isDue && (isRequired || (IsOverloaded(now) && !IsMeasuringCostly())))
            _baseline.BeginMeasuring(now, drain, mayRise: isRequired || _lateSince is not null);
        else if (_baseline.TryEndMeasuring(now, out var hasSample))
            _wasMeasuredSlow = hasSample && UsualFor(_recent?.Trips ?? 1) > 3 * _allowance;
        _period = period;
    }

    /// <param name="load">The cost in flight now, with the answered request.</param>
    public void OnAnswer(in Departure request, bool isServed, long load, TimeSpan now)
    {
        var work = request.Work;
        var latency = Math.Max(1e-6, (now - request.At).TotalSeconds);
        // A quick failure says nothing about the load.
        if (!isServed && latency <= Math.Min(work.Trips * _baseline.Seconds, UsualFor(work.Trips)) + 2 * _allowance)
            return;
        if (!isServed)
            OnOverload(now);
        // Half of the last request, and other clients within their shares, may exceed the smallest window.
        var isLight = Math.Max(request.Load, load) <= Math.Max(limits.MinSize, work.Cost) + limits.MinSize / 2;
        if (isServed && (request.IsAlone || isLight))
            _baseline.Learn(latency / work.Trips, request.At, isIdle: IsOutdated(now));

        var seen = new Averages(request.Load, work.Cost, isServed ? latency : MissFactor * latency, work.Trips);
        // The averages span about half a window. A timely answer in the smallest one shows that the queue is gone.
        var isOver = Size == limits.MinSize && isLight && !IsLate(latency, work.Trips);
        var recent = _recent?.Toward(seen, Math.Min(isOver ? 1 : 0.5, 2.0 * work.Cost / request.Load)) ?? seen;
        _recent = recent;
        _baseline.LimitTo(recent.Latency / recent.Trips);
        UndoMistakenShrinking();
        if (!IsLate(recent.Latency, recent.Trips))
            Grow(recent);
        else if (!isServed || (!isLight && IsLate(latency, work.Trips)))
            Shrink(recent, load, request.At, now);
    }

    /// <summary>The latest latency, with a margin only on the part that is spent in queues.</summary>
    private TimeSpan? SteadyTimeFor(in Work work) => _recent is { } recent
        ? recent.Scale(double.Lerp(recent.Trips * _baseline.Seconds, recent.Latency, BusyFactor), work)
        : null;

    /// <summary>An empty window idles for long on slow hardware, and interrupts the growth of a new one.</summary>
    private bool IsMeasuringCostly() => _recent is { } recent
        && (_wasMeasuredSlow
            || UsualFor(recent.Trips) > 5 * _allowance
            || (_safeSize == limits.MaxSize && recent.Latency < TargetFor(recent.Trips)));

    /// <summary>A stall makes all that is in flight late, so at first the window is at most halved.</summary>
    private void Shrink(in Averages recent, long load, TimeSpan departed, TimeSpan now)
    {
        if (_shrinking is null || recent.Latency > _shrinking.Value.Worst.Latency)
            _shrinking = new(_shrinking?.From ?? Size, recent);
        if (_lateSince is null)
            (_lateSince, _safeSize) = (now, Math.Min(Size, Math.Max(load, (long)recent.Load)) / 2);
        var least = departed < _lateSince ? Math.Max(limits.MinSize, _safeSize) : limits.MinSize;
        Size = Math.Min(Size, Math.Max(least, (long)FittingFor(recent)));
        PostponeCalm(now);
    }

    /// <summary>If no answer was late by the present baseline, the hardware had slowed down: no queue.</summary>
    private void UndoMistakenShrinking()
    {
        if (_shrinking is not var (from, worst) || IsLate(worst.Latency, worst.Trips))
            return;
        Size = Math.Max(Size, from);
        _safeSize = limits.MaxSize;
        _shrinking = null;
    }

    private void Grow(in Averages recent)
    {
        _lateSince = null;
        var allowance = AllowanceFor(recent.Trips);
        if (recent.Latency >= TargetFor(recent.Trips))
            return;
        // On a slow link, a burst would be over before the window had grown by the ratio of the latencies.
        var added = Math.Max(recent.Latency - recent.Trips * _baseline.Seconds, allowance / MaxGrowth);
        var hoped = Math.Min((recent.Load - recent.Cost) * allowance / added, _safeSize);
        Size = Math.Clamp((long)Math.Max(FittingFor(recent), hoped), Size, limits.MaxSize);
    }

    private double FittingFor(in Averages recent) =>
        recent.Load * Math.Min(MaxGrowth, TargetFor(recent.Trips) / recent.Latency);

    private double TargetFor(double trips) => UsualFor(trips) + AllowanceFor(trips);

    private bool IsLate(double latency, double trips) => latency > UsualFor(trips) + 2 * AllowanceFor(trips);

    /// <summary>A transaction meets the same queue on each of its trips, and has a longer deadline.</summary>
    private double AllowanceFor(double trips) => _allowance * Math.Max(1, trips / 2);

    /// <summary>The latency without a queue. It is capped, since a stall looks like slow hardware.</summary>
    private double UsualFor(double trips)
    {
        var alone = trips * _baseline.Seconds;
        var cap = 2 * _allowance * Math.Max(2, trips);
        return Math.Min(BusyFactor * alone, Math.Clamp(alone, cap, cap + _allowance));
    }

    private void PostponeCalm(TimeSpan now) => _calmAt = now + 4 * overloadWait;

    /// <param name="From">The size before it.</param>
    /// <param name="Worst">The averages when the answers were slowest.</param>
    private readonly record struct Shrinking(long From, Averages Worst);

    /// <summary>The averages of the latest answers, weighted by their cost. The latency is in seconds.</summary>
    private readonly record struct Averages(double Load, double Cost, double Latency, double Trips)
    {
        public TimeSpan Scale(double time, Work work) => TimeSpan.FromSeconds(time * Math.Min(1, work.Trips / Trips));

        public Averages Toward(in Averages seen, double weight) => new(
            double.Lerp(Load, seen.Load, weight),
            double.Lerp(Cost, seen.Cost, weight),
            double.Lerp(Latency, seen.Latency, weight),
            double.Lerp(Trips, seen.Trips, weight));
    }
}

/// <summary>The moment at which a request went to the replicas.</summary>
/// <param name="Load">The cost in flight then, with this request.</param>
/// <param name="IsAlone">Nothing of this node was ahead of it.</param>
internal readonly record struct Departure(Work Work, TimeSpan At, long Load, bool IsAlone);
