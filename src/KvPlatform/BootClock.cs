namespace KvPlatform;

/// <summary>
/// Gives timestamps that go on while the machine sleeps. Those of .NET stand still then on Linux and macOS, so that the
/// wall clock seems to jump when the machine wakes.
/// </summary>
internal sealed class BootClock : TimeProvider
{
    private const int LinuxBootTime = 7;

    /// <summary>CLOCK_MONOTONIC, which on macOS includes sleep.</summary>
    private const int MacMonotonic = 6;

    private const long NanosecondsPerSecond = 1_000_000_000;

    private readonly GetTime _getTime;
    private readonly int _id;

    private BootClock(GetTime getTime, int id)
    {
        _getTime = getTime;
        _id = id;
    }

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int GetTime(int clock, out TimeSpec time);

    public override long TimestampFrequency => NanosecondsPerSecond;

    /// <summary>Null if the system has no such clock, or needs none: Windows counts sleep anyway.</summary>
    public static BootClock? Find()
    {
        if (!OperatingSystem.IsLinux() && !OperatingSystem.IsMacOS())
            return null;
        // Not imported from libc by name: a preloaded library that changes the runtime's clocks must change this too.
        if (!NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "clock_gettime", out var address))
            return null;
        var getTime = Marshal.GetDelegateForFunctionPointer<GetTime>(address);
        var id = OperatingSystem.IsLinux() ? LinuxBootTime : MacMonotonic;
        return getTime(id, out _) == 0 ? new BootClock(getTime, id) : null;
    }

    /// <remarks>The call fails only for an unknown clock, which <see cref="Find"/> has ruled out.</remarks>
    public override long GetTimestamp()
    {
        _ = _getTime(_id, out var time);
        return time.Seconds * NanosecondsPerSecond + time.Nanoseconds;
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimeSpec(nint Seconds, nint Nanoseconds);
}
