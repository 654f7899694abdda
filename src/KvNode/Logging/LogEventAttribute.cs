namespace KvNode.Logging;

/// <summary>Gives an actor's log template an event id and field names.</summary>
/// <param name="id">Stays the same when the text changes, and is never reused.</param>
/// <param name="names">The JSON field names of the template's placeholders, in order.</param>
[AttributeUsage(AttributeTargets.Field)]
internal sealed class LogEventAttribute(int id, params string[] names) : Attribute
{
    public int Id { get; } = id;

    public IReadOnlyList<string> Names { get; } = names;
}
