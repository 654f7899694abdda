namespace KvExtensions.Tests.BesideRedis;

/// <summary>
/// What a cache must answer for one key, if calls take effect in their order. A call takes effect at an unknown moment
/// of its burst, so the model knows only a span in which the entry expires. A stall widens that span, and no more.
/// </summary>
/// <param name="isRedis">Allows for what Microsoft's <c>RedisCache</c> does differently.</param>
internal sealed class KeyModel(bool isRedis)
{
    private const double Never = double.PositiveInfinity;

    /// <summary>For ring time, and for rounding. All times are in seconds.</summary>
    private const double ClockError = 0.25;

    /// <summary>Our <c>Get</c> leaves a renewal behind after a second.</summary>
    private const double RenewalPatience = 0.9;

    private Entry? _entry;
    private Moment _expiry = new(Never, Never);

    /// <summary>
    /// Redis renews with a second command, once the read is answered. That may hit a later value of the same burst.
    /// </summary>
    private Moment? _renewals;

    /// <returns>One for each call.</returns>
    public Expectation[] Follow(Burst burst)
    {
        _renewals = null;
        return [.. burst.Calls.Select((call, index) => Follow(call, burst.Answers[index], burst))];
    }

    private Expectation Follow(CacheCall call, string answer, Burst burst)
    {
        if (burst.Start > _expiry.Latest + ClockError && _entry is not null)
            _entry = _entry with { HasExpired = true };
        var expected = call.Verb switch
        {
            Verb.Get => Read(burst),
            Verb.Set => Set(call, answer, burst),
            _ => new Expectation(CacheCall.Done),
        };
        if (call.Verb == Verb.Remove)
            _entry = null;
        if (call.Verb is Verb.Get or Verb.Refresh && _entry is { HasExpired: false, Window: not null })
            Renew(_entry, burst);
        _expiry = _expiry.Or(_renewals);
        return expected;
    }

    private bool Outlives(Burst burst) => burst.End < _expiry.Earliest - ClockError;

    private Expectation Read(Burst burst) => _entry switch
    {
        null => new(CacheCall.Miss),
        { HasExpired: true } => new(CacheCall.Miss, Evidence.Expiry),
        { MayBeLost: false } entry when Outlives(burst) =>
            new(entry.Value, burst.Start > entry.WithoutRenewal + ClockError ? Evidence.Renewal : Evidence.Value),
        _ => new(Answer: null),
    };

    private Expectation Set(CacheCall call, string answer, Burst burst)
    {
        // Both refuse a date in the past, but only Redis goes on serving the old value.
        if (answer == CacheCall.Done)
            Store(call, burst);
        else if (!isRedis)
            _entry = null;
        if (call.Expiry is not { IsDate: true, Limit: { } limit })
            return new(CacheCall.Done);
        if (limit <= 0)
            return new(CacheCall.Refused);
        return new(burst.End < burst.Start + limit - ClockError ? CacheCall.Done : null);
    }

    private void Store(CacheCall call, Burst burst)
    {
        var seconds = call.Expiry.Limit is { } given ? given : Never;
        // Redis cuts the time until a date down to whole seconds.
        var limit = call.Expiry.IsDate
            ? new Moment(burst.Start + seconds - (isRedis ? 1 : 0), burst.Start + seconds)
            : new Moment(burst.Start + seconds, burst.End + seconds);
        // It writes over the old entry, whose ttl goes on until a second command replaces it. That command is left out
        // if the new entry has no expiration.
        var inherits = isRedis && _entry is { HasExpired: false };
        var entry = new Entry(CacheCall.Describe(call.Value), call.Expiry.Window, limit)
        {
            MayBeLost = inherits && !Outlives(burst),
        };
        var expiry = ExpiryAfter(entry, burst);
        _expiry = inherits && call.Expiry is { Window: null, Limit: null } ? expiry.Or(_expiry) : expiry;
        _entry = entry with { WithoutRenewal = expiry.Latest };
    }

    private void Renew(Entry entry, Burst burst)
    {
        var renewed = ExpiryAfter(entry, burst);
        if (isRedis)
            _renewals = renewed.Or(_renewals);
        if (!isRedis && burst.End - burst.Start > RenewalPatience)
            _expiry = _expiry with { Latest = Math.Max(_expiry.Latest, entry.Limit.Latest) };
        else
            _expiry = Outlives(burst) ? renewed.Or(_expiry with { Earliest = Never }) : renewed.Or(_expiry);
    }

    private Moment ExpiryAfter(Entry entry, Burst burst)
    {
        var window = entry.Window is { } given ? given : Never;
        var slack = isRedis ? 0 : Math.Max(window / 10, 0.25);
        // Redis gets a limit as a ttl, which starts when its command arrives.
        var delay = isRedis ? burst.End - burst.Start : 0;
        return new(
            Math.Min(entry.Limit.Earliest, burst.Start + window),
            Math.Min(entry.Limit.Latest + delay, burst.End + window + slack));
    }

    private sealed record Entry(string Value, int? Window, Moment Limit)
    {
        /// <summary>The latest time at which it expires if nobody asks for it.</summary>
        public double WithoutRenewal { get; init; }

        public bool MayBeLost { get; init; }

        public bool HasExpired { get; init; }
    }

    private sealed record Moment(double Earliest, double Latest)
    {
        public Moment Or(Moment? other) =>
            other is null ? this : new(Math.Min(Earliest, other.Earliest), Math.Max(Latest, other.Latest));
    }
}

/// <param name="Answer">Null if the measured times allow more than one.</param>
/// <param name="Shows">What the right answer is evidence of.</param>
internal sealed record Expectation(string? Answer, Evidence Shows = Evidence.Absence);

internal enum Evidence
{
    Absence,
    Value,
    Expiry,
    Renewal,
}
