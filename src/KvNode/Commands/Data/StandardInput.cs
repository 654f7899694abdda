using System.Runtime.InteropServices;

namespace KvNode.Commands.Data;

/// <summary>Standard input, unless the caller has closed it.</summary>
internal static class StandardInput
{
    // F_GETFD and FD_CLOEXEC.
    private const int GetFlags = 1;
    private const int CloseOnExec = 1;

    /// <exception cref="CommandFailure">It is closed.</exception>
    public static Stream Open()
    {
        // The runtime takes a free descriptor 0 for a pipe of its own, where a read would wait forever. No inherited
        // descriptor has this flag.
        return !OperatingSystem.IsWindows() && (Control(0, GetFlags) & CloseOnExec) != 0
            ? throw new CommandFailure(ExitCode.Failure, "Standard input is closed.")
            : Console.OpenStandardInput();
    }

    [DllImport("libc", EntryPoint = "fcntl")]
    private static extern int Control(int descriptor, int command);
}
