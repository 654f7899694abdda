using KvPlatform.Processes;

namespace KvCommands.Locks;

/// <summary>
/// A second process of this program, which ends the command if the first is killed or stopped: nobody would renew the
/// lease. Its standard input then ends, or brings no new deadline. Both read the machine's monotonic clock.
/// </summary>
internal static class GuardCommand
{
    public const string Name = "lock-guard";
    public const string Ready = "ready";
    public const string Started = "started";

    public static TimeSpan Now => TimeProvider.System.GetElapsedTime(0);

    public static Command Create()
    {
        var command = new Command(Name) { Hidden = true };
        command.SetAction(_ => GuardAsync());
        return command;
    }

    private static TimeSpan TimeIn(string ticks) => new(long.Parse(ticks, CultureInfo.InvariantCulture));

    /// <returns>What has become of the holder.</returns>
    private static async Task<string> FollowAsync(
        StreamReader orders, ProcessTree tree, TimeSpan deadline, TimeSpan timeout)
    {
        while (true)
        {
            var next = orders.ReadLineAsync();
            // A wait of its own: if this process has stalled past the deadline, a later one may be in the pipe.
            if (!await EndsWithinAsync(next, deadline - Now) && !await EndsWithinAsync(next, timeout))
                return "has stalled";
            if (await next is not { } line)
                return "was killed";
            if (line.Split(' ') is [Started, var id])
                tree.SetRoot(int.Parse(id, CultureInfo.InvariantCulture));
            else
                deadline = TimeIn(line);
            tree.NoteOrphans();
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
        // The signals of a console or a service manager reach this process too, and are the command's business.
        using var ignored = new EndSignals();
        using var orders = new StreamReader(Console.OpenStandardInput());
        using (var output = new Output())
            output.WriteLine(Ready);
        if ((await orders.ReadLineAsync())?.Split(' ') is not [var origin, var mark, var ticks, var deadline])
            return ExitCode.CleanStop;

        var lineage = Lineage.Parse(origin);
        using var tree = new ProcessTree(mark, lineage);
        var grace = TimeIn(ticks);
        var fate = await FollowAsync(orders, tree, TimeIn(deadline), timeout: grace / 2);
        var left = await tree.EndAsync(grace);
        DataCommand.Report(left is []
            ? $"The holder of the lock {fate}, so its command has been ended. The lock will expire."
            : $"The holder of the lock {fate}, and {Survivors.Name(left)} of its command could not be ended. "
                + "The lock will expire, so end the command yourself.");
        if (left is [] && !lineage.IsTight)
            DataCommand.Report(Survivors.Doubt);
        return ExitCode.LockLost;
    }
}
