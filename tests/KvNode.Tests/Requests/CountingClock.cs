using KvMessages;
using KvNode.Requests;

namespace KvNode.Tests.Requests;

/// <summary>Gives the versions 10, 11 and so on, and follows what it observes up to 100.</summary>
internal sealed class CountingClock : IWriteClock
{
    private long _last = 9;

    public bool IsCompared { get; set; } = true;

    public bool IsApart => !IsCompared;

    public bool IsHindered { get; set; }

    public string Hindrance => "the clock is wrong";

    public long ExpiryTime => _last;

    /// <summary>How far a peer's ring time is ahead.</summary>
    public long HeardAhead { get; set; }

    /// <summary>Runs just after each reading of <see cref="LatestTime"/>, as another thread might.</summary>
    public Action? AfterLatestTime { get; set; }

    public long LatestTime
    {
        get
        {
            var time = _last + HeardAhead;
            AfterLatestTime?.Invoke();
            return time;
        }
    }

    public bool IsInDoubt { get; set; }

    /// <summary>The answer of <see cref="TimeLeftOf"/>.</summary>
    public TimeSpan TimeLeft { get; set; }

    public int OpenProvisional { get; private set; }

    public void Observe(Version seen) => _last = seen.Milliseconds > 100 ? _last : Math.Max(_last, seen.Milliseconds);

    public bool TryNext(out Version version)
    {
        version = IsHindered ? Version.None : Version.Of(++_last, 0, 0);
        return !IsHindered;
    }

    public TimeSpan TimeLeftOf(Entry expired) => TimeLeft;

    /// <summary>A value that expires 1,000 after its version.</summary>
    public Entry Stamp(ClientRequest write, Version version) =>
        Entry.Put(write.Key, version, new byte[1], version.Milliseconds + 1_000);

    public bool TryBeginProvisional(Key key)
    {
        OpenProvisional += IsCompared ? 0 : 1;
        return !IsCompared;
    }

    public void EndProvisional() => OpenProvisional--;
}
