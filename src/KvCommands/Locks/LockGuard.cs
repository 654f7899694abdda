using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Text;
using Akka.Kv.Client;
using KvCommands.Data;
using KvPlatform;
using KvPlatform.Processes;

namespace KvCommands.Locks;

/// <summary>
/// A second process of this program, which ends the command if the first is killed or stopped: nobody would renew the
/// lease. Its standard input then ends, or brings no new deadline. Both read the machine's monotonic clock.
/// </summary>
internal sealed class LockGuard : IDisposable
{
    private const string Name = "lock-guard";
    private const string Ready = "ready";

    private readonly Process _process;
    private readonly PeriodicTimer _beat = new(Timeout.InfiniteTimeSpan);
    private volatile bool _isDisposed;

    /// <exception cref="CommandFailure">The system refuses another process.</exception>
    public LockGuard()
    {
        var words = OwnProgram.Words(Assembly.GetEntryAssembly()!);
        var start = new ProcessStartInfo(words[0], [.. words[1..], Name]);
        start.RedirectStandardInput = start.RedirectStandardOutput = true;
        start.StandardInputEncoding = start.StandardOutputEncoding = Encoding.ASCII;
        start.Environment.Remove("KV_API_KEY");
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

    private static TimeSpan Now => TimeProvider.System.GetElapsedTime(0);

    /// <summary>What the second process runs.</summary>
    public static Command CreateCommand()
    {
        var command = new Command(Name) { Hidden = true };
        command.SetAction(_ => GuardAsync());
        return command;
    }

    /// <returns>False if it has ended.</returns>
    public async Task<bool> IsReadyAsync()
    {
        while (await _process.StandardOutput.ReadLineAsync() is { } line)
        {
            if (line == Ready)
                return true;
        }

        return false;
    }

    /// <summary>Names the command, and keeps telling the guard until when the lease is held, until disposal.</summary>
    /// <remarks>It goes on after a loss: while this process runs, it ends the command itself.</remarks>
    public async Task WatchAsync(int command, string mark, TimeSpan grace, KvLease lease)
    {
        var orders = _process.StandardInput.BaseStream;
        _beat.Period = grace / 4;
        try
        {
            Tell($"{command} {mark} {grace.Ticks} {DeadlineOf(lease)}\n");
            while (await _beat.WaitForNextTickAsync())
                Tell($"{DeadlineOf(lease)}\n");
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            // The command runs already, and must keep its lease.
            if (!_isDisposed && lease.IsHeld)
                DataCommand.Report("The command's guard has ended: if this process is killed, the command runs on.");
        }

        void Tell(string line)
        {
            orders.Write(Encoding.ASCII.GetBytes(line));
            orders.Flush();
        }
    }

    public void Dispose()
    {
        _isDisposed = true;
        _beat.Dispose();
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    /// <summary>The clock is read last, so that a stall in between cannot make the deadline early.</summary>
    private static long DeadlineOf(KvLease lease) => lease.Remaining.Ticks + Now.Ticks;

    private static TimeSpan TimeIn(string ticks) => new(long.Parse(ticks, CultureInfo.InvariantCulture));

    /// <returns>What has become of the holder.</returns>
    private static async Task<string> FollowAsync(StreamReader orders, TimeSpan deadline, TimeSpan patience)
    {
        while (true)
        {
            var next = orders.ReadLineAsync();
            // A wait of its own: if this process has stalled past the deadline, a later one may lie in the pipe.
            if (!await EndsWithinAsync(next, deadline - Now) && !await EndsWithinAsync(next, patience))
                return "has stalled";
            if (await next is not { } line)
                return "was killed";
            deadline = TimeIn(line);
        }
    }

    private static async Task<bool> EndsWithinAsync(Task work, TimeSpan limit)
    {
        if (limit > TimeSpan.Zero)
            await work.WaitAsync(limit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return work.IsCompleted;
    }

    private static async Task<int> GuardAsync()
    {
        // The signals of a terminal or a service manager reach this process too, and are the command's business.
        using var ignored = new EndSignals();
        using var orders = new StreamReader(Console.OpenStandardInput());
        using (var output = new Output())
            output.WriteLine(Ready);
        if ((await orders.ReadLineAsync())?.Split(' ') is not [var id, var mark, var ticks, var deadline])
            return ExitCode.CleanStop;

        using var tree = new ProcessTree(int.Parse(id, CultureInfo.InvariantCulture), mark);
        var grace = TimeIn(ticks);
        var fate = await FollowAsync(orders, TimeIn(deadline), patience: grace / 2);
        var hasEnded = await tree.EndAsync(grace);
        DataCommand.Report(hasEnded
            ? $"The holder of the lock {fate}, so its command has been ended. The lock will expire."
            : $"The holder of the lock {fate}, and a process of its command ({id}) still runs. End it yourself.");
        return ExitCode.LockLost;
    }
}
