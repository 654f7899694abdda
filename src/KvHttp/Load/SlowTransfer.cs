using KvHttp.Settings;
using KvMessages.Client;

namespace KvHttp.Load;

/// <summary>
/// Watches the upload or download of a large value. A client may be slow while there is memory to spare, but not
/// while other requests are refused.
/// </summary>
internal sealed class SlowTransfer : IDisposable
{
    private const double Mebibyte = 1 << 20;

    private readonly CancellationTokenSource _cutOff = new();
    private readonly MemoryBudget _budget;
    private readonly ITimer _timer;
    private long _refusals;

    public SlowTransfer(MemoryBudget budget, HttpSettings settings, long bytes)
    {
        (_budget, _refusals) = (budget, budget.Refusals);
        _timer = settings.TimeProvider.CreateTimer(
            _ => Check(), null, settings.SlowTransfer * Math.Max(1, bytes / Mebibyte), settings.SlowTransfer);
    }

    /// <summary>Cancelled when the transfer must give up its memory.</summary>
    public CancellationToken CutOff => _cutOff.Token;

    /// <summary>Leaves the token's source alone: it holds no resource, and a last check may still be running.</summary>
    public void Dispose() => _timer.Dispose();

    private void Check()
    {
        var refusals = _budget.Refusals;
        if (Interlocked.Exchange(ref _refusals, refusals) != refusals)
            _cutOff.Cancel();
    }
}
