using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Client.Leases;

/// <summary>The token that tells a holder to stop. Its callbacks are the user's: they may throw, or not end.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The token outlives the lease, and its source has no timer.")]
internal sealed class LossSignal(string key, ILogger log)
{
    private readonly CancellationTokenSource _source = new();
    private readonly Lock _gate = new();
    private Task? _callbacks;
    private volatile Thread? _caller;

    public CancellationToken Token => _source.Token;

    /// <summary>Whether this thread runs the callbacks, and so might wait for itself.</summary>
    public bool IsInCallback => _caller == Thread.CurrentThread;

    /// <summary>Cancels the token before it returns, and runs the callbacks on another thread.</summary>
    /// <returns>Their end. Their failures are logged.</returns>
    public Task RaiseAsync()
    {
        lock (_gate)
            return _callbacks ??= CancelAsync();
    }

    private async Task CancelAsync()
    {
        // The callback that is registered last runs first.
        Token.Register(() => _caller = Thread.CurrentThread);
        try
        {
            await _source.CancelAsync().ConfigureAwait(false);
        }
        catch (AggregateException e)
        {
            log.LeaseCallbackFailed(e, key);
        }
    }
}
