using System.Diagnostics;
using System.IO.Pipes;

namespace KvPlatform.Processes;

/// <summary>
/// Keeps the descendants of a command recognizable when their parents have ended. On Windows they are in a job. On
/// Unix they inherit a pipe, and on Linux this process also adopts them. A process group of their own would take the
/// terminal from the rest of a pipeline, and any of them could leave it.
/// </summary>
/// <remarks>It changes this process for good. Make it, start the guard, seal it, and then start the command.</remarks>
internal sealed class ProcessScope : IDisposable
{
    private const int SetChildSubreaper = 36;
    private const int NoHang = 1;
    private const int ById = 1;
    private const int StoppedOnMacOS = 8;

    private static readonly TimeSpan StopInterval = TimeSpan.FromMilliseconds(100);

    private readonly AnonymousPipeServerStream? _pipe =
        OperatingSystem.IsWindows() ? null : new(PipeDirection.Out, HandleInheritability.Inheritable);

    private readonly WindowsJob? _job = OperatingSystem.IsWindows() ? WindowsJob.Create() : null;
    private IDisposable? _care;

    /// <summary>For the guard, which must run on when a whole process group is stopped or killed.</summary>
    public static void Detach(ProcessStartInfo guard)
    {
        // There it would only lose its console.
        if (OperatingSystem.IsWindows())
            return;
        guard.StartDetached = true;
        // A detached process would report to /dev/null.
        guard.StandardErrorHandle = Console.OpenStandardErrorHandle();
    }

    /// <summary>Whatever this process starts from now on is inside.</summary>
    public Lineage Seal(int guard) => new(
        Environment.ProcessId, guard,
        (int)(_job?.Handle ?? _pipe!.ClientSafePipeHandle.DangerousGetHandle()),
        IsTight: _job?.TryEnter() ?? TryAdoptOrphans(guard));

    /// <summary>Does those duties of a parent that the runtime leaves undone, until disposal.</summary>
    public void LookAfter(int command, Lineage lineage)
    {
        if (OperatingSystem.IsLinux() && lineage.IsTight)
        {
            _care = PosixSignalRegistration.Create(PosixSignal.SIGCHLD, _ => ReapAllBut(command, lineage.Guard));
            ReapAllBut(command, lineage.Guard);
        }
        else if (OperatingSystem.IsMacOS())
        {
            _care = TimeProvider.System.CreateTimer(_ => CollectStop(command), null, StopInterval, StopInterval);
        }
    }

    public void Dispose()
    {
        _care?.Dispose();
        _pipe?.Dispose();
    }

    /// <summary>Not after <c>other &amp; exec akka-kv</c>: the other's orphans would pass for the command's.</summary>
    private static bool TryAdoptOrphans(int guard) =>
        OperatingSystem.IsLinux()
        && ProcFolder.ListsChildren
        && ProcFolder.ChildrenOf(Environment.ProcessId).TrueForAll(child => child == guard)
        && Prctl(SetChildSubreaper, 1, 0, 0, 0) == 0;

    /// <summary>The runtime reaps only the children that it has started, and aborts if they are gone.</summary>
    private static void ReapAllBut(params int[] started)
    {
        foreach (var orphan in ProcFolder.ChildrenOf(Environment.ProcessId).Except(started))
            _ = WaitPid(orphan, status: 0, NoHang);
    }

    /// <summary>
    /// macOS reports a stopped child among those that have ended. Until that report is collected, .NET 10 spins, and
    /// starts no process.
    /// </summary>
    private static void CollectStop(int child) => _ = WaitId(ById, child, new byte[128], StoppedOnMacOS | NoHang);

    [DllImport("libc", EntryPoint = "prctl")]
    private static extern int Prctl(int option, nint second, nint third, nint fourth, nint fifth);

    [DllImport("libc", EntryPoint = "waitpid")]
    private static extern int WaitPid(int child, nint status, int options);

    [DllImport("libc", EntryPoint = "waitid")]
    private static extern int WaitId(int kind, int child, [Out] byte[] report, int options);
}
