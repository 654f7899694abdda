using KvNode.Admin.Pbm.Wire;

namespace KvNode.Admin.Pbm;

/// <summary>A command failed. The message tells the operator why.</summary>
internal sealed class CommandFailedException(string message, int exitCode = CommandReply.Failed) : Exception(message)
{
    public int ExitCode => exitCode;
}
