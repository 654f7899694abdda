using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using KvPlatform.Processes;

namespace KvCommands.Locks;

/// <summary>Starts a <see cref="GuardCommand"/>, and keeps it informed.</summary>
internal sealed class LockGuard : IDisposable
{
    private readonly Process _process;
    private readonly PeriodicTimer _beat = new(Timeout.InfiniteTimeSpan);
    private readonly TaskCompletionSource _lapsed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _telling = new();
    private long _deadline = long.MaxValue;
    private volatile bool _isGone;

    /// <exception cref="CommandFailure">The system refuses another process.</exception>
    public LockGuard()
    {
        var words = OwnProgram.Words(Assembly.GetEntryAssembly()!);
        var start = new ProcessStartInfo(words[0], [.. words[1..], GuardCommand.Name]);
        start.RedirectStandardInput = start.RedirectStandardOutput = true;
        start.StandardInputEncoding = start.StandardOutputEncoding = Encoding.ASCII;
        ProcessScope.Detach(start);
        RingNaming.RemoveApiKeys(start.Environment);
        // A runtime that is killed would leave the files of its debugger behind.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        try
        {
            _process = Process.Start(start)!;
        }
        catch (Win32Exception e)
        {
            throw new CommandFailure(ExitCode.Failure, $"Cannot start the guard of the command. {e.Message}", e);
        }
    }

    public int Id => _process.Id;

    /// <summary>Ends once a deadline has passed unrenewed, so that the guard may have ended the command.</summary>
    public Task CheckDeadline()
    {
        if (GuardCommand.Now.Ticks > Volatile.Read(ref _deadline))
            _lapsed.TrySetResult();
        return _lapsed.Task;
    }

    /// <returns>False if it has ended.</returns>
    public async Task<bool> IsReadyAsync()
    {
        while (await _process.StandardOutput.ReadLineAsync() is { } line)
        {
            if (line == GuardCommand.Ready)
                return true;
        }

        return false;
    }

    /// <summary>Keeps telling the guard until when the lease is held, from before the command starts.</summary>
    /// <remarks>It goes on after a loss: while this process runs, it ends the command itself.</remarks>
    public async Task WatchAsync(Lineage lineage, TimeSpan grace, KvLease lease)
    {
        _beat.Period = grace / 4;
        Tell($"{lineage} {LockedProcess.MarkOf(lease)} {grace.Ticks} {NextDeadline(lease)}", lease);
        while (await _beat.WaitForNextTickAsync())
            Tell($"{NextDeadline(lease)}", lease);
    }

    public void Announce(LockedProcess command, KvLease lease) => Tell($"{GuardCommand.Started} {command.Id}", lease);

    public void Dispose()
    {
        _isGone = true;
        _beat.Dispose();
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private void Tell(string line, KvLease lease)
    {
        if (_isGone)
            return;
        using var turn = _telling.EnterScope();
        try
        {
            _process.StandardInput.BaseStream.Write(Encoding.ASCII.GetBytes($"{line}\n"));
            _process.StandardInput.BaseStream.Flush();
        }
        catch (Exception e) when (e is IOException or InvalidOperationException)
        {
            // The command may run already, and must keep its lease.
            if (!_isGone && lease.IsHeld)
                DataCommand.Report("The command's guard has ended: if this process is killed, the command runs on.");
            _isGone = true;
        }
    }

    /// <summary>The clock is read after the lease, so that a stall in between cannot make the deadline early.</summary>
    private long NextDeadline(KvLease lease)
    {
        var next = lease.Remaining.Ticks + GuardCommand.Now.Ticks;
        _ = CheckDeadline();
        Volatile.Write(ref _deadline, next);
        return next;
    }
}
