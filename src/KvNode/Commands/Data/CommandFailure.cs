namespace KvNode.Commands.Data;

/// <summary>Ends a command with a message for the user, and an <see cref="ExitCode"/>.</summary>
internal sealed class CommandFailure(int code, string message, Exception? cause = null) : Exception(message, cause)
{
    public int Code { get; } = code;

    public static CommandFailure Usage(string message) => new(ExitCode.BadUsage, message);
}
