using System.ComponentModel;
using System.Runtime.InteropServices;

namespace KvTesting.Platform;

/// <summary>The network namespace of the calling thread, on Linux.</summary>
public static class ThreadNetwork
{
    private const int CloneNewNet = 0x40000000;

    public static SafeHandle OpenCurrent() => File.OpenHandle("/proc/thread-self/ns/net");

    public static void MoveTo(SafeHandle space)
    {
        if (Enter(space, CloneNewNet) != 0)
            throw new Win32Exception(Marshal.GetLastPInvokeError());
    }

    [DllImport("libc", EntryPoint = "setns", SetLastError = true)]
    private static extern int Enter(SafeHandle file, int kind);
}
