using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Text;
using KvCommands.Data;
using KvPlatform;
using KvPlatform.Processes;

namespace KvCommands.Locks;

/// <summary>
/// A second process of this program, which ends the command if the first is killed: nobody would renew the lease.
/// It notices that by the end of its standard input.
/// </summary>
internal sealed class LockGuard : IDisposable
{
    private const string Name = "lock-guard";
    private const string Ready = "ready";

    private readonly Process _process;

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

    public void Watch(int command, string mark, TimeSpan grace)
    {
        try
        {
            _process.StandardInput.BaseStream.Write(Encoding.ASCII.GetBytes($"{command} {mark} {grace.Ticks}\n"));
            _process.StandardInput.BaseStream.Flush();
        }
        catch (IOException)
        {
            // The command runs already, and must keep its lease.
            DataCommand.Report("The command's guard has ended: if this process is killed, the command runs on.");
        }
    }

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private static async Task<int> GuardAsync()
    {
        // The signals of a terminal or a service manager reach this process too, and are the command's business.
        using var ignored = new EndSignals();
        using var orders = new StreamReader(Console.OpenStandardInput());
        using (var output = new Output())
            output.WriteLine(Ready);
        if ((await orders.ReadLineAsync())?.Split(' ') is not [var id, var mark, var ticks])
            return ExitCode.CleanStop;

        using var tree = new ProcessTree(int.Parse(id, CultureInfo.InvariantCulture), mark);
        await orders.ReadToEndAsync();
        var hasEnded = await tree.EndAsync(TimeSpan.FromTicks(long.Parse(ticks, CultureInfo.InvariantCulture)));
        DataCommand.Report(hasEnded
            ? "The holder of the lock was killed, so its command has been ended. The lock will expire."
            : $"The holder of the lock was killed, and a process of its command ({id}) still runs. End it yourself.");
        return ExitCode.LockLost;
    }
}
