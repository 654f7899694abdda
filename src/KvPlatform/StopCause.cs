namespace KvPlatform;

/// <summary>A way in which the system asks a process to stop.</summary>
/// <param name="Name">Follows the words "Stopping on".</param>
/// <param name="IsKey">The user has pressed a key.</param>
/// <param name="IsFinal">The system ends the process as soon as the handler returns, or after a few seconds.</param>
internal sealed record StopCause(PosixSignal Signal, string Name, bool IsKey = false, bool IsFinal = false)
{
    public static IReadOnlyList<StopCause> OfUnix { get; } =
        [new(PosixSignal.SIGINT, "SIGINT", IsKey: true), new(PosixSignal.SIGTERM, "SIGTERM")];

    /// <summary>.NET gives the console's events the names of signals.</summary>
    public static IReadOnlyList<StopCause> OfWindows { get; } =
    [
        new(PosixSignal.SIGINT, "Ctrl+C", IsKey: true),
        new(PosixSignal.SIGQUIT, "Ctrl+Break", IsKey: true),
        new(PosixSignal.SIGHUP, "the closing of the console", IsFinal: true),
        new(PosixSignal.SIGTERM, "system shutdown", IsFinal: true),
    ];

    public static IReadOnlyList<StopCause> Here => OperatingSystem.IsWindows() ? OfWindows : OfUnix;
}
