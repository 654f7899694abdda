using System.Text.Json.Nodes;
using KvMessages.Access;
using KvNode.Logging;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;

namespace KvNode.Tests.Logging;

public sealed class AuditFormatTests
{
    private static readonly string Message =
        new AuditRecord(DateTimeOffset.UnixEpoch, "write").Add("key", "a\n\"").Finish();

    [Fact]
    public void In_a_JSON_log_the_record_is_the_state()
    {
        var line = JsonNode.Parse(LineOf(new AuditJsonFormatter(), AuditRecord.Category))!;

        Assert.Equal("3101 Information Akka.Kv.Audit", $"{line["EventId"]} {line["LogLevel"]} {line["Category"]}");
        Assert.Matches(@"^[\d-]{10}T[\d:]{8}\.\d{3}Z$", $"{line["Timestamp"]}");
        Assert.Equal("a\n\"", $"{line["State"]!["key"]}");
    }

    [Fact]
    public void In_a_text_log_no_other_event_can_pose_as_a_record()
    {
        Assert.EndsWith($" Audit[3101]: {Message}\n", LineOf(new TextFormatter(), AuditRecord.Category));
        Assert.DoesNotContain(AuditRecord.Opening, LineOf(new TextFormatter(), "other", new IOException(Message)));
    }

    private static string LineOf(ConsoleFormatter format, string category, Exception? error = null)
    {
        var written = "";
        new LineLogger(category, format, line => written = line)
            .Log(LogLevel.Information, 3101, Message, error, (text, _) => text);
        return written;
    }
}
