using KvPlatform.Processes;

namespace KvCommands.Locks;

/// <summary>Acquires a lease, runs a command under it, and releases it.</summary>
internal sealed class LockRun(KvClient client, LockSettings settings, EndSignals signals)
{
    /// <summary>
    /// If a command leaves processes behind: the time for those that end with it, as a <c>tee</c> of its output does,
    /// and for the runtime to report a signal that the command has handled first.
    /// </summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan SurvivorInterval = TimeSpan.FromMilliseconds(250);

    /// <param name="program">The full path of the command's program.</param>
    /// <returns>The exit status of the command, or that of a signal which came before it began.</returns>
    /// <exception cref="CommandFailure">The lock is taken or was lost, or the program cannot run.</exception>
    public async Task<int> RunAsync(string program)
    {
        using var scope = new ProcessScope();
        // It starts while the ring is asked.
        using var guard = new LockGuard();
        await using var lease = await AcquireUnlessSignalledAsync();
        var isGuarded = await guard.IsReadyAsync();
        if (lease is null || signals.Next.IsCompleted)
            return ExitCode.OfSignal(await signals.Next);
        if (!isGuarded)
            throw new CommandFailure(ExitCode.Failure, "The process that guards the command has ended. Try again.");
        if (!lease.IsHeld)
            throw Lost("before the command began");

        var lineage = scope.Seal(guard.Id);
        _ = guard.WatchAsync(lineage, settings.Grace, lease);
        using var command = new LockedProcess(program, settings, lease, lineage);
        guard.Announce(command, lease);
        scope.LookAfter(command.Id, lineage);
        return await SuperviseAsync(command, lease, guard, lineage);
    }

    private async Task<int> SuperviseAsync(LockedProcess command, KvLease lease, LockGuard guard, Lineage lineage)
    {
        var lost = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var notice = lease.Lost.Register(() => lost.SetResult());
        var wasSignalled = false;
        while (await Task.WhenAny(lost.Task, guard.CheckDeadline(), signals.Next, command.Status) == signals.Next)
        {
            wasSignalled = true;
            command.PassOn(await signals.TakeAsync());
        }

        var isLost = !lease.IsHeld || guard.CheckDeadline().IsCompleted;
        // A signal to the whole group may end the command before this process hears of it.
        wasSignalled |= !isLost && ExitCode.IsOfSignal(await command.Status);
        var left = isLost || wasSignalled ? [] : await command.Tree.WaitAsync(SettleTime);
        // A script that traps the signal may exit with any status.
        wasSignalled |= signals.Next.IsCompleted;
        // A shell that ends at a signal leaves its children running, and they must not meet the next holder.
        if (isLost || wasSignalled)
        {
            await EndAsync(command.Tree, lease, lineage);
        }
        else if (left is not [])
        {
            DataCommand.Report(
                $"The command has left {Survivors.Name(left)} running without the lock '{settings.Name}'. "
                + "To keep the lock for work in the background, let the command wait for that work.");
        }

        return isLost ? throw Lost("while the command ran, which has been ended") : await command.Status;
    }

    private async Task EndAsync(ProcessTree tree, KvLease lease, Lineage lineage)
    {
        var left = await tree.EndAsync(settings.Grace);
        if (left is not [] && lease.IsHeld)
            left = await OutwaitAsync(tree, left, lease);
        if (left is not [])
        {
            throw new CommandFailure(
                ExitCode.LockLost,
                $"The lock '{settings.Name}' is no longer held, but {Survivors.Name(left)} of the command could not "
                + "be ended. End the command yourself; it may run as another user.");
        }

        if (!lineage.IsTight)
            DataCommand.Report(Survivors.Doubt);
    }

    /// <returns>The processes that still run when the lease is lost, or another signal comes.</returns>
    private async Task<IReadOnlyList<int>> OutwaitAsync(ProcessTree tree, IReadOnlyList<int> left, KvLease lease)
    {
        while (signals.Next.IsCompleted)
            await signals.TakeAsync();
        DataCommand.Report(
            $"Cannot end {Survivors.Name(left)} of the command, which may run as another user. The lock "
            + $"'{settings.Name}' stays held meanwhile. To release it now, press Ctrl+C or send SIGTERM.");
        using var timer = new PeriodicTimer(SurvivorInterval);
        while (left is not [] && lease.IsHeld && !signals.Next.IsCompleted && await timer.WaitForNextTickAsync())
            left = await tree.WaitAsync(TimeSpan.Zero, kills: true);
        return left;
    }

    /// <returns>Null after a signal.</returns>
    private async Task<KvLease?> AcquireUnlessSignalledAsync()
    {
        using var stop = new CancellationTokenSource();
        var acquiring = AcquireAsync(stop.Token);
        if (await Task.WhenAny(acquiring, signals.Next) != acquiring)
            await stop.CancelAsync();
        try
        {
            return await acquiring;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return null;
        }
    }

    private async Task<KvLease> AcquireAsync(CancellationToken stop)
    {
        // The limit is for other holders, so a short one does not fail on a slow ring whose lock is free.
        if (await TryAcquireAsync(stop) is { } lease)
            return lease;
        var (taken, advice) = await client.GetAsync(settings.Name, stop) is { ExpiresAt: null }
            ? ($"The key '{settings.Name}' holds a value that is no lease and never expires",
                "Choose another name, or delete the key.")
            : ($"The lock '{settings.Name}' is taken", "Its key names the holder.");
        if (settings.Wait == TimeSpan.Zero)
            throw new CommandFailure(ExitCode.LockBusy, $"{taken}. {advice}");

        DataCommand.Report($"{taken}. Waiting for it.");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(settings.Wait);
        try
        {
            return await client.AcquireLeaseAsync(settings.Name, settings.Lease, limit.Token);
        }
        catch (OperationCanceledException e) when (!stop.IsCancellationRequested)
        {
            throw new CommandFailure(
                ExitCode.LockBusy,
                $"The lock '{settings.Name}' was not acquired within {settings.Wait.TotalSeconds}s. {advice}", e);
        }
    }

    private async Task<KvLease?> TryAcquireAsync(CancellationToken stop)
    {
        try
        {
            return await client.TryAcquireLeaseAsync(settings.Name, settings.Lease, stop);
        }
        catch (KvUnavailableException e) when (e.StatusCode is null)
        {
            var (code, advice) = CommandFailure.Judge(e);
            var message = e.InnerException is TimeoutException
                ? $"The ring answers too slowly for --ttl {settings.Ttl.TotalSeconds}s. Raise it."
                : $"{e.Message}{advice} If the ring is slow, raise --ttl.";
            throw new CommandFailure(code, message, e);
        }
    }

    private CommandFailure Lost(string moment) => new(
        ExitCode.LockLost,
        $"The lock '{settings.Name}' was lost {moment}. If the ring is slow, raise --ttl "
        + $"({settings.Ttl.TotalSeconds}s).");
}
