namespace KvNode.Repair.Exchange;

/// <summary>A step of a repair or a move has failed, and has to be repeated.</summary>
internal sealed class RepairException(string message) : IOException(message);
