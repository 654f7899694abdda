using System.Reflection;
using System.Text.RegularExpressions;
using Akka.Event;
using KvNode.Logging;
using KvNode.Peers;

namespace KvNode.Tests.Logging;

public sealed partial class LogEventTests
{
    private static readonly (FieldInfo Field, LogEventAttribute Event, string Text)[] All =
    [
        .. typeof(LogEvents).Assembly.GetTypes().Select(type => type.GetFields())
            .Where(fields => fields.Any(field => field.IsDefined(typeof(LogEventAttribute))))
            .SelectMany(fields => fields).Select(field => (
                field, field.GetCustomAttribute<LogEventAttribute>()!, (string)field.GetRawConstantValue()!)),
    ];

    [Fact]
    public void Ids_and_templates_are_unique()
    {
        Assert.All(All, text => Assert.NotNull(text.Event));
        Assert.Equal(All.Length, All.Select(text => text.Event.Id).Distinct().Count());
        Assert.Equal(All.Length, All.Select(text => text.Text).Distinct().Count());
    }

    [Fact]
    public void The_events_of_all_folders_are_found_by_their_texts() => Assert.All(All, text =>
        Assert.Equal(text.Event.Id, LogEvents.Of(new Info(null, "source", typeof(LogEventTests), text.Text)).Id.Id));

    [Fact]
    public void Each_placeholder_of_a_template_has_a_field_name() => Assert.All(All, text => Assert.Equal(
        text.Event.Names.Count,
        Hole().Matches(text.Text).Select(hole => hole.Groups[1].Value).Distinct().Count()));

    [Fact]
    public void An_event_has_its_id_and_its_fields()
    {
        var logged = new Warning(
            null, "source", typeof(LogEventTests),
            new FormattedMessage(PeerEvents.PeerDown, "n2:4053", "is in quarantine"));
        var (id, names) = LogEvents.Of(logged);
        var message = new LoggedMessage(logged, id, names);

        Assert.Equal((2103, "PeerDown"), (id.Id, id.Name));
        Assert.Equal("n2:4053 is down: is in quarantine", message.ToString());
        Assert.Equal(
            ["peer=n2:4053", "reason=is in quarantine", "{OriginalFormat}={0} is down: {1}", "source=source"],
            message.Select(field => $"{field.Key}={field.Value}"));
    }

    [Fact]
    public void An_unregistered_template_has_no_id()
    {
        var logged = new Info(null, "source", typeof(LogEventTests), "hello");

        Assert.Equal(0, LogEvents.Of(logged).Id.Id);
        Assert.Equal("hello [source]", new LoggedMessage(logged, default, []).ToString());
    }

    [GeneratedRegex(@"\{(\d+)")]
    private static partial Regex Hole();
}
