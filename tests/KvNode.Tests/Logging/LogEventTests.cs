using System.Reflection;
using System.Text.RegularExpressions;
using Akka.Event;
using KvNode.Logging;
using KvNode.Peers;
using KvNode.Replica;
using KvNode.Storage;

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
        Assert.Equal(text.Event.Id, LogEvents.IdOf(new Info(null, "source", typeof(LogEventTests), text.Text)).Id));

    [Fact]
    public void Every_event_is_rendered_without_a_placeholder_left() => Assert.All(All, text =>
    {
        var names = Placeholder().Matches(text.Text).Select(found => found.Groups[1].Value).ToList();
        var message = Logged(text.Text, [.. names.Select(name => $"<{name}>")]);

        Assert.DoesNotMatch("[{}]", message.ToString());
        Assert.Equal(Placeholder().Replace(text.Text, "<$1>"), message.ToString());
        Assert.Equal(names.Distinct().Select(name => $"{name}=<{name}>"), FieldsOf(message).SkipLast(2));
    });

    [Fact]
    public void An_event_has_its_id_and_its_fields()
    {
        var id = LogEvents.IdOf(new Info(null, "source", typeof(LogEventTests), PeerEvents.PeerDown));
        var message = Logged(PeerEvents.PeerDown, "n2:4053", "is in quarantine");

        Assert.Equal((2103, "PeerDown"), (id.Id, id.Name));
        Assert.Equal("n2:4053 is down: is in quarantine", message.ToString());
        Assert.Equal(
            ["peer=n2:4053", "reason=is in quarantine", "{OriginalFormat}={peer} is down: {reason}", "source=source"],
            FieldsOf(message));
    }

    [Fact]
    public void A_placeholder_may_have_a_format()
    {
        var time = new DateTimeOffset(2030, 1, 2, 3, 4, 5, TimeSpan.Zero);

        Assert.Contains("timestamp 2030-01-02 03:04:05Z: ", Logged(ReplicaEvents.EntriesAhead, time).ToString());
        Assert.EndsWith("read in 3 s", Logged(StorageEvents.ScrubFoundNothing, "state", 1, 2, 2.75).ToString());
    }

    [Theory]
    [InlineData(null, "ring: ")]
    [InlineData("{change} {0} {{", "ring: {change} {0} {{")]
    [InlineData(new[] { 1, 2 }, "ring: System.Int32[]")]
    public void An_argument_is_printed_as_it_is_and_null_as_nothing(object? argument, string expected)
    {
        var message = Logged(MembershipEvents.RingChanged, [argument!]);

        Assert.Equal(expected, message.ToString());
        Assert.Same(argument, message[0].Value);
    }

    [Fact]
    public void An_unregistered_template_has_no_id_and_no_fields_for_its_arguments()
    {
        var message = Logged("hello {0}", "world");

        Assert.Equal(0, LogEvents.IdOf(new Info(null, "source", typeof(LogEventTests), "hello")).Id);
        Assert.Equal("hello world [source]", message.ToString());
        Assert.Equal(["{OriginalFormat}=hello {0}", "source=source"], FieldsOf(message));
    }

    private static LoggedMessage Logged(string template, params object[] arguments)
    {
        var logged = new Warning(null, "source", typeof(LogEventTests), new FormattedMessage(template, arguments));
        return new LoggedMessage(logged, LogEvents.IdOf(logged));
    }

    private static IEnumerable<string> FieldsOf(LoggedMessage message) =>
        message.Select(field => $"{field.Key}={field.Value}");

    [GeneratedRegex(@"\{([a-z]\w*)(?::\w+)?\}")]
    private static partial Regex Placeholder();
}
