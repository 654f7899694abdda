using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace KvTesting.Platform;

public static class Ext4
{
    /// <summary><c>EXT4_IOC_SHUTDOWN</c>.</summary>
    private const nuint Shutdown = 0x8004587D;

    /// <summary><c>EXT4_GOING_FLAGS_NOLOGFLUSH</c>: writes neither data nor the file system's log.</summary>
    private const uint NoLogFlush = 2;

    /// <summary>Stops the whole file system that holds this folder, as a power cut would.</summary>
    public static void ShutDown(string folder)
    {
        using var file = File.OpenHandle(Path.Combine(folder, "handle"), FileMode.OpenOrCreate);
        if (Control(file, Shutdown, NoLogFlush) != 0)
            throw new IOException($"cannot shut {folder} down: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [DllImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    private static extern int Control(SafeFileHandle file, nuint request, in uint flags);
}
