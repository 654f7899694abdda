namespace KvNode.Admin.Pbm.Wire;

/// <summary>
/// One JSON line of a command's output. A streaming command sends many; the last one decides the exit code.
/// </summary>
/// <param name="ExitCode">The exit code of <c>pbm</c>; 0 = <paramref name="Text"/> goes to standard output.</param>
internal sealed record CommandReply(string Text, int ExitCode)
{
    /// <summary>The command ran and failed.</summary>
    public const int Failed = 1;

    /// <summary>There is no such command, or it was given wrong arguments.</summary>
    public const int BadUsage = 2;

    /// <summary>The API key is missing, unknown, expired or revoked, or lacks the role.</summary>
    public const int Denied = 4;
}
