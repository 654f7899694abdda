using System.ComponentModel;

namespace KvPlatform.Processes;

/// <summary>A job object: the children of its members are members too. Its end does not end them.</summary>
/// <param name="Handle">Children inherit it, and it stays open for the life of the process.</param>
internal sealed record WindowsJob(nint Handle)
{
    private const int ThisProcess = -1;
    private const int Inherit = 1;
    private const int ProcessIdList = 3;
    private const int ExtendedLimits = 9;
    private const int BreakawayOk = 0x800;
    private const int MoreData = 234;

    /// <summary>If the system refuses, <see cref="TryEnter"/> fails.</summary>
    public static WindowsJob Create()
    {
        var job = CreateJobObjectW(attributes: 0, name: 0);
        return new(SetHandleInformation(job, Inherit, Inherit) ? job : 0);
    }

    /// <summary>This process enters, since a child could start others before it was put in.</summary>
    public bool TryEnter()
    {
        // JOBOBJECT_EXTENDED_LIMIT_INFORMATION for 64 bits. Without the flag, a program that asks to leave would fail.
        var limits = new int[36];
        limits[4] = BreakawayOk;
        return SetInformationJobObject(Handle, ExtendedLimits, limits, limits.Length * sizeof(int))
            && AssignProcessToJobObject(Handle, ThisProcess);
    }

    public List<int> Members()
    {
        // JOBOBJECT_BASIC_PROCESS_ID_LIST: two counts of 32 bits, of which the second is that of the ids that follow.
        var list = new long[64];
        while (!QueryInformationJobObject(Handle, ProcessIdList, list, list.Length * sizeof(long), written: 0))
            list = Marshal.GetLastPInvokeError() == MoreData ? new long[list.Length * 2] : throw new Win32Exception();
        return [.. list.Skip(1).Take((int)(list[0] >> 32)).Select(id => (int)id)];
    }

    [DllImport("kernel32.dll")]
    private static extern nint CreateJobObjectW(nint attributes, nint name);

    [DllImport("kernel32.dll")]
    private static extern bool SetHandleInformation(nint handle, int mask, int flags);

    [DllImport("kernel32.dll")]
    private static extern bool SetInformationJobObject(nint job, int kind, int[] facts, int bytes);

    [DllImport("kernel32.dll")]
    private static extern bool AssignProcessToJobObject(nint job, nint process);

    [DllImport("kernel32.dll", SetLastError = true)]
    private static extern bool QueryInformationJobObject(
        nint job, int kind, [Out] long[] facts, int bytes, nint written);
}
