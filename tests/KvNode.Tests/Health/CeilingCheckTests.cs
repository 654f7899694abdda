using KvNode.Clock;
using KvNode.Health;
using KvNode.Tests.Clock;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Health;

public sealed class CeilingCheckTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly MemoryCeiling _store = new();
    private readonly HybridClock _clock;
    private readonly CeilingCheck _check;

    public CeilingCheckTests()
    {
        _clock = new HybridClock(_time, _store, 0, new ClockSettings(TimeSpan.FromMinutes(1), TimeSpan.FromSeconds(3)));
        _check = new CeilingCheck(_clock, TimeSpan.FromSeconds(2));
    }

    public void Dispose() => _clock.Dispose();

    [Fact]
    public void A_clock_that_cannot_save_is_a_fault_until_it_can()
    {
        Assert.Equal(StorageState.Well, After(seconds: 60));

        _store.Broken = true;
        Assert.Equal(StorageState.Well, After(seconds: 10));
        Assert.Equal(StorageState.Failing, After(seconds: 15));
        Assert.EndsWith("in the data folder: No space left on device", _check.History.Cause);

        _store.Broken = false;
        Assert.Equal(StorageState.Well, After(seconds: 6));
    }

    private StorageState After(int seconds)
    {
        for (var i = 0; i < seconds; i++)
        {
            _time.Advance(ProbeHistory.Tick);
            _check.OnTick();
        }

        return _check.History.State;
    }
}
