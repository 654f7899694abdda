using System.Collections.Concurrent;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>
/// Goes on where requests have run out of time at an intent. One procedure serves all requests that fail for the same
/// transaction or key, since each would otherwise keep polling the slot. Thread-safe.
/// </summary>
internal sealed class Cleanups(TransactionContext transactions)
{
    /// <summary>The intents and keys for which a procedure is running.</summary>
    private readonly ConcurrentDictionary<object, bool> _running = new();

    /// <inheritdoc cref="IProcedureHost.AbortLater"/>
    public void Abort(Intent intent, TimeSpan timeout) =>
        RunOnce(intent, host => new Outcomes(Registers.ForCleanup(host, timeout)).AbortIfStalledAsync(intent));

    /// <summary>
    /// Reads the key, which removes an aborted intent. Over slow links, every request for the key might time out before
    /// it has got that far.
    /// </summary>
    public void Read(Key key) => RunOnce(key, host => BlockedRequest.ReadAsync([key], Registers.ForCleanup(host)));

    private void RunOnce(object subject, Func<IProcedureHost, Task> procedure)
    {
        if (!_running.TryAdd(subject, value: true))
            return;
        transactions.Run(null, async host =>
        {
            try
            {
                await procedure(host);
            }
            finally
            {
                _running.TryRemove(subject, out _);
            }
        });
    }
}
