namespace KvNode.Logging;

/// <summary>
/// Gives an actor's log template an event id. The template's placeholders name the fields of a JSON log. They take the
/// arguments in order, whatever their names, so a placeholder that comes twice needs its argument twice.
/// </summary>
/// <param name="id">Stays the same when the text changes, and is never reused.</param>
[AttributeUsage(AttributeTargets.Field)]
internal sealed class LogEventAttribute(int id) : Attribute
{
    public int Id { get; } = id;
}
