using Akka.Event;

namespace KvNode.Tests.Logging;

internal sealed class FormattedMessage(string format, params object[] arguments)
    : LogMessage(SemanticLogMessageFormatter.Instance, format)
{
    public override string Unformatted() => Format;

    public override IEnumerable<object> Parameters() => arguments;

    public override string ToString() => Formatter.Format(Format, arguments);
}
