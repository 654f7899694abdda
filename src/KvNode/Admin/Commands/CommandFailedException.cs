namespace KvNode.Admin.Commands;

/// <summary>A command failed. The message tells the operator why.</summary>
internal sealed class CommandFailedException(string message) : Exception(message);
