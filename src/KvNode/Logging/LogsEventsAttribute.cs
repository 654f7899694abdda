namespace KvNode.Logging;

/// <summary>
/// Registers a class whose constants each have a <see cref="LogEventAttribute"/>. Scanning all types would find them
/// too, but would load libraries that the node may never need.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class LogsEventsAttribute(Type texts) : Attribute
{
    public Type Texts { get; } = texts;
}
