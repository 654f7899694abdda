namespace KvCluster.Tests.Journal;

/// <summary>Commands that run a program under <c>strace</c> from its start. The program keeps the process.</summary>
internal static class Strace
{
    /// <summary>Ends the program as kill -9 does, in place of its first such call on the file.</summary>
    public static string[] KillingAt(string calls, string file) => Injecting(calls, "error=EIO:signal=KILL", [file]);

    /// <summary>Holds the program up each time that it opens one of the files.</summary>
    public static string[] DelayingOpens(IEnumerable<string> files, int milliseconds) =>
        Injecting("openat", $"delay_enter={milliseconds}ms", files);

    private static string[] Injecting(string calls, string how, IEnumerable<string> files) =>
    [
        "strace", "-D", "-f", "-o", "/dev/null", .. files.SelectMany(file => (string[])["-P", file]),
        "-e", $"trace={calls}", "-e", $"inject={calls}:{how}",
    ];
}
