using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Watches.WatchLogEvents))]

namespace KvNode.Watches;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class WatchLogEvents
{
    [LogEvent(2901)]
    public const string LogOverrun =
        "the change log of {peer} overflowed with {changes} changes unread, so streams list their prefixes again; "
        + "raise kv.watch.log-size there";
}
