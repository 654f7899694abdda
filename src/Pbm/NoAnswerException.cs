namespace Pbm;

/// <summary>The node cannot be reached, or does not take the command.</summary>
internal sealed class NoAnswerException(string message, int exitCode = Program.NoConnection) : Exception(message)
{
    public int ExitCode => exitCode;
}
