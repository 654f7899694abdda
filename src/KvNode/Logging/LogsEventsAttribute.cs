namespace KvNode.Logging;

/// <summary>
/// Names a class of constants with a <see cref="LogEventAttribute"/> each. A search through all types would find them
/// too, but would load libraries that the node may never need.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class LogsEventsAttribute(Type texts) : Attribute
{
    public Type Texts { get; } = texts;
}
