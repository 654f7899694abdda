namespace KvNode.Commands;

/// <summary>How the process ends.</summary>
internal static class ExitCode
{
    public const int CleanStop = 0;

    /// <summary>A failure at run time.</summary>
    public const int Failure = 1;

    /// <summary>The command line or the configuration is wrong.</summary>
    public const int BadUsage = 2;
}
