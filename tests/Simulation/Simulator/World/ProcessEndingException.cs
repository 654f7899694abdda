namespace Simulator;

/// <summary>Cuts a disk operation short in a process that dies after this turn, and so awaits no more tasks.</summary>
internal sealed class ProcessEndingException(string message) : IOException(message);
