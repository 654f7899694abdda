namespace KvPlatform;

/// <summary>How the process ends.</summary>
internal static class ExitCode
{
    public const int CleanStop = 0;

    /// <summary>A failure at run time.</summary>
    public const int Failure = 1;

    /// <summary>The command line or the configuration is wrong.</summary>
    public const int BadUsage = 2;

    /// <summary>No node served the request in time. Nothing was written.</summary>
    public const int Unreachable = 3;

    /// <summary>The API key is missing or unknown, or does not grant the request.</summary>
    public const int AccessDenied = 4;

    public const int NotFound = 5;

    public const int ConditionFailed = 6;

    /// <summary>A write may or may not be applied.</summary>
    public const int OutcomeUnknown = 7;

    /// <summary>A node has a fault, but the ring reads and writes all keys.</summary>
    public const int Degraded = 8;

    /// <summary>The ring cannot read or write some keys.</summary>
    public const int Unavailable = 9;

    /// <summary>Another holder has the lock. Like the next, it differs from the usual codes of commands.</summary>
    public const int LockBusy = 75;

    public const int LockLost = 76;

    /// <summary>The system refuses to run a program. This code and those below are a shell's.</summary>
    public const int CannotRun = 126;

    public const int NoSuchProgram = 127;

    public static int OfSignal(int signal) => 128 + signal;

    /// <summary>Whether it tells of an end by one of the signals up to SIGTERM.</summary>
    public static bool IsOfSignal(int code) => code > OfSignal(0) && code <= OfSignal(15);
}
