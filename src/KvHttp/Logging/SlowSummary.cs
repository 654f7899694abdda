using KvMessages.Admin;

namespace KvHttp.Logging;

/// <summary>Logs one line about the slow requests of ten seconds, which begin with the first. Thread-safe.</summary>
internal sealed class SlowSummary(HttpSettings settings, ILogger log) : IDisposable
{
    public const int Seconds = 10;

    private readonly Lock _lock = new();
    private (int Count, long LongestMs, SlowSteps Steps) _seen = (0, 0, SlowSteps.None);
    private ITimer? _timer;
    private bool _isDisposed;

    public void Add(SlowRequest request)
    {
        lock (_lock)
        {
            if (_isDisposed)
                return;
            _seen = (_seen.Count + 1, Math.Max(_seen.LongestMs, request.TookMs), _seen.Steps.Plus(request.Steps));
            _timer ??= settings.TimeProvider.CreateTimer(
                _ => Write(), null, TimeSpan.FromSeconds(Seconds), Timeout.InfiniteTimeSpan);
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _isDisposed = true;
            _timer?.Dispose();
        }
    }

    private void Write()
    {
        lock (_lock)
        {
            var cause = _seen.Steps.Ranked()[0].Name;
            HttpLog.SlowRequests(log, Seconds, _seen.Count, _seen.LongestMs, cause);
            _seen = (0, 0, SlowSteps.None);
            _timer?.Dispose();
            _timer = null;
        }
    }
}
