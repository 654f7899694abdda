using Akka.Kv.Client.Views;

namespace KvCommands.Snapshots;

/// <summary>
/// Lists a prefix with each transaction wholly or not at all: through one view, or else from a ring that has still
/// written no transaction when the listing ends.
/// </summary>
/// <param name="timeout">How long to wait for a view.</param>
internal sealed class WholeListing(
    KvClient client, string prefix, TimeSpan timeout, Action<string> note, TimeProvider time)
{
    /// <summary>Outlasts the views of saves that were killed.</summary>
    public static readonly TimeSpan DefaultTimeout = View.Lifetime * 1.5;

    private const int MaxAttempts = 3;

    private static readonly TimeSpan InterruptionLimit = TimeSpan.FromSeconds(10);

    private readonly ViewOpener _opener = new(client.Ring, prefix, timeout, note);
    private volatile View? _view;
    private volatile bool _isInterrupted;
    private DateTimeOffset _askedAt;

    /// <param name="save">
    /// Gets the entries, and a time before which they miss no acknowledged write. If they end in an exception, it must
    /// discard them and pass that on; it may then be run again.
    /// </param>
    public async Task<T> RunAsync<T>(Func<IAsyncEnumerable<KvEntry>, DateTimeOffset, Task<T>> save)
    {
        await OpenAsync();
        for (var attempt = 1; ; attempt++)
        {
            await using var view = _view;
            try
            {
                return await save(ReadAsync(view), _askedAt);
            }
            catch (ViewNowNeeded)
            {
                note("The ring has written its first transaction. Starting over, to save only whole ones.");
            }
            catch (KvRefusedException e) when (e.ProblemType == View.ClosedProblem)
            {
                RequireAnotherAttempt(attempt, e);
                note($"The ring has closed the save's view. Starting over with a new one. The cause: {e.Message}");
                await OpenAsync();
            }
        }
    }

    /// <summary>For a reader that cannot discard what it has read, so the listing never starts over.</summary>
    /// <exception cref="ViewNowNeeded">At the end: the entries may hold part of a transaction.</exception>
    /// <exception cref="KvException">The ring has failed or refused, or has closed the view.</exception>
    public async IAsyncEnumerable<KvEntry> ReadOnceAsync()
    {
        await OpenAsync();
        try
        {
            await foreach (var entry in ReadAsync(_view))
                yield return entry;
        }
        finally
        {
            if (_view is { } view)
                await view.DisposeAsync();
        }
    }

    /// <summary>Closes the view from another thread, before a signal ends the process.</summary>
    public void Interrupt()
    {
        _isInterrupted = true;
        _view?.Close(InterruptionLimit);
    }

    private async Task OpenAsync()
    {
        _askedAt = time.GetUtcNow();
        _view = await _opener.OpenAsync();
    }

    private async IAsyncEnumerable<KvEntry> ReadAsync(View? view)
    {
        // Transactions write images while it is open, so it does not wait for the last upload and the reading back.
        await using (view)
        {
            await foreach (var entry in view?.ListAsync() ?? client.ListOfAllNodesAsync(prefix))
                yield return entry;
        }

        if (view is not null)
            yield break;
        await OpenAsync();
        if (_view is not null)
            throw new ViewNowNeeded();
    }

    private void RequireAnotherAttempt(int attempt, KvRefusedException closed)
    {
        if (_isInterrupted)
            throw new CommandFailure(ExitCode.Failure, "The save was interrupted.");
        if (attempt >= MaxAttempts)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"The ring closed the save's view before the listing ended, and the save has started {attempt} times. "
                + "A view ends when transactions miss several nodes, or after two minutes without a renewal. Check "
                + $"'akka-kv status', the connection and the nodes' clocks. The last cause: {closed.Message}");
        }
    }

    /// <summary>The ring has written its first transaction during a listing without a view.</summary>
    public sealed class ViewNowNeeded : Exception;
}
