using System.Collections.Concurrent;
using System.Globalization;
using Akka.Kv.Client;

namespace KvCluster.Tests.Conditions;

/// <summary>
/// .NET clients that increment one counter so that it can be checked exactly. Each increment adds 1 to the count in the
/// low bits, and flips a high bit that only its client uses. After an unknown outcome the client takes a new bit, so
/// the old one tells whether that increment has applied. When the bits run out, a further key supplies more.
/// </summary>
internal sealed class IncrementLoad : IAsyncDisposable
{
    private const int CountBits = 24;
    private const int FlagsPerKey = 63 - CountBits;
    private const long CountMask = (1L << CountBits) - 1;

    private readonly ConcurrentQueue<Flag> _flags = new();
    private readonly SharedRing _ring;
    private readonly string _key;
    private readonly Pace _pace;
    private readonly Task[] _clients;
    private int _lastFlag = -1;
    private int _acknowledged;
    private volatile bool _isStopping;

    public IncrementLoad(SharedRing ring, string key, int clients)
    {
        (_ring, _key, _pace) = (ring, key, new Pace(clients));
        _clients = [.. Enumerable.Range(0, clients).Select(client => Task.Run(() => Run(client)))];
    }

    /// <summary>Returns when this many further increments are acknowledged.</summary>
    public async Task WaitForProgress(int increments)
    {
        var target = Volatile.Read(ref _acknowledged) + increments;
        await _pace.HurryDuring(Eventually.Holds(
            () => Volatile.Read(ref _acknowledged) >= target || _clients.Any(client => client.IsFaulted),
            $"{target} atomic increments", Eventually.Patience));
        await Task.WhenAll(_clients.Where(client => client.IsFaulted));
    }

    public async Task StopAndCheck()
    {
        await DisposeAsync();
        foreach (var flags in _flags.GroupBy(flag => flag.Key))
        {
            var last = long.Parse(await _ring.Client.GetTextAsync(flags.Key) ?? "0", CultureInfo.InvariantCulture);
            var counts = flags.SelectMany(flag => flag.Counts).ToList();
            var unacknowledged = flags.Where(flag => !flag.IsAsIn(last)).ToList();

            Assert.Distinct(counts);
            Assert.All(unacknowledged, flag => Assert.True(flag.IsUnknown, $"bit {flag.Bit:x} of {last:x} is wrong"));
            Assert.Equal(counts.Count + unacknowledged.Count, last & CountMask);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _isStopping = true;
        await Task.WhenAll(_clients);
    }

    public override string ToString() => $"{_acknowledged} acknowledged, "
        + $"{_flags.Sum(flag => flag.NotApplied)} not applied, {_flags.Count(flag => flag.IsUnknown)} unknown";

    /// <summary>Each node has two clients of its own, so that groups compete. The other clients fail over.</summary>
    private async Task Run(int client)
    {
        var options = _ring.Options();
        if (_ring.Urls.ElementAtOrDefault(client / 2) is { } only)
        {
            options.Nodes.Clear();
            options.Nodes.Add(only);
        }

        using var kv = new KvClient(options);
        while (!_isStopping)
        {
            var (page, place) = Math.DivRem(Interlocked.Increment(ref _lastFlag), FlagsPerKey);
            var flag = new Flag(page == 0 ? _key : $"{_key}/{page}", 1L << (CountBits + place));
            _flags.Enqueue(flag);
            while (!_isStopping && !flag.IsUnknown)
            {
                await Flip(kv, flag);
                await _pace.Pause();
            }
        }
    }

    private async Task Flip(KvClient kv, Flag flag)
    {
        try
        {
            var earlier = flag.Counts.LastOrDefault();
            var sum = await kv.IncrementAsync(flag.Key, 1 + (flag.IsSet ? -flag.Bit : flag.Bit));
            flag.Counts.Add(sum & CountMask);
            Assert.True(flag.IsAsIn(sum) && flag.Counts[^1] > earlier, $"{sum:x} after {earlier:x}, bit {flag.Bit:x}");
            Interlocked.Increment(ref _acknowledged);
        }
        catch (KvOutcomeUnknownException)
        {
            flag.IsUnknown = true;
        }
        catch (KvUnavailableException)
        {
            flag.NotApplied++;
        }
    }

    private sealed record Flag(string Key, long Bit)
    {
        /// <summary>The counts that its acknowledged increments have returned.</summary>
        public List<long> Counts { get; } = [];

        public int NotApplied { get; set; }

        /// <summary>Its last increment has no outcome.</summary>
        public bool IsUnknown { get; set; }

        public bool IsSet => Counts.Count % 2 == 1;

        public bool IsAsIn(long counter) => (counter & Bit) == (IsSet ? Bit : 0);
    }
}
