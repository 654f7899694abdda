using Akka.Kv.Client.Views;

namespace KvCommands.Bulk;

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

    /// <summary>How long closing a view may delay the end of the process.</summary>
    public static readonly TimeSpan InterruptionLimit = TimeSpan.FromSeconds(10);

    private const int MaxAttempts = 3;

    private volatile View? _view;
    private volatile bool _isInterrupted;
    private DateTimeOffset _askedAt;

    /// <summary>What the user calls the command.</summary>
    public string Noun { get; init; } = "save";

    /// <summary>The key after which a listing begins, unless it <see cref="HasView"/>.</summary>
    public string? After { get; init; }

    /// <inheritdoc cref="ViewOpener.IsForBackup"/>
    public bool IsForBackup { get; init; }

    /// <inheritdoc cref="ViewOpener.Alternative"/>
    public string Alternative { get; init; } = "";

    /// <summary>Whether the current attempt reads through a view.</summary>
    public bool HasView => _view is not null;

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
                note("The ring has written its first transaction. Starting over, to read only whole ones.");
            }
            catch (KvRefusedException e) when (e.ProblemType == View.ClosedProblem)
            {
                RequireAnotherAttempt(attempt, e);
                note($"The ring has closed the {Noun}'s view. Starting over with a new one. The cause: {e.Message}");
                await OpenAsync();
            }
        }
    }

    /// <summary>For a reader that cannot discard what it has read, so the listing never starts over.</summary>
    /// <exception cref="CommandFailure">The entries may hold part of a transaction, or the view has closed.</exception>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public async IAsyncEnumerable<KvEntry> ReadOnceAsync()
    {
        await OpenAsync();
        try
        {
            await using var entries = ReadAsync(_view).GetAsyncEnumerator();
            while (await MoveOnceAsync(entries))
                yield return entries.Current;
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

    private async ValueTask<bool> MoveOnceAsync(IAsyncEnumerator<KvEntry> entries)
    {
        try
        {
            return await entries.MoveNextAsync();
        }
        catch (ViewNowNeeded e)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"The source wrote its first transaction during the {Noun}, which may have read only part of it. "
                + "A repeat reads whole transactions.", e);
        }
        catch (KvRefusedException e) when (e.ProblemType == View.ClosedProblem)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                "The source closed the listing's view too early. Check 'akka-kv status', the connection and the "
                + $"nodes' clocks. The cause: {e.Message}", e);
        }
    }

    private async Task OpenAsync()
    {
        _askedAt = time.GetUtcNow();
        var opener = new ViewOpener(client.Ring, prefix, timeout, note)
        {
            IsForBackup = IsForBackup,
            Alternative = Alternative,
        };
        _view = await opener.OpenAsync();
    }

    private async IAsyncEnumerable<KvEntry> ReadAsync(View? view)
    {
        // Transactions write images while it is open, so it does not wait for the last upload and the reading back.
        await using (view)
        {
            await foreach (var entry in view?.ListAsync() ?? client.ListOfAllNodesAsync(prefix, After))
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
            throw new CommandFailure(ExitCode.Failure, $"The {Noun} was interrupted.");
        if (attempt >= MaxAttempts)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"The ring closed the {Noun}'s view before the listing ended, and the {Noun} has started {attempt} "
                + "times. A view ends when transactions miss several nodes, or after two minutes without a renewal. "
                + $"Check 'akka-kv status', the connection and the nodes' clocks. The last cause: {closed.Message}");
        }
    }

    /// <summary>The ring has written its first transaction during a listing without a view.</summary>
    private sealed class ViewNowNeeded : Exception;
}
