using System.Text;

namespace Akka.Kv.Client.Tests.Support;

/// <summary>What a <see cref="ScriptedNode"/> sends.</summary>
internal sealed record Reply(string Text, bool Closes = false)
{
    public static Reply Drop { get; } = new("", Closes: true);

    public static Reply Silence { get; } = new("");

    public static Reply Deleted { get; } = Of(202, headers: Tag(99));

    public static Reply NotFound { get; } = Problem(404, "not-found");

    public static Reply ConditionFailed { get; } = Problem(412, "precondition-failed", "not-applied");

    public static Reply Unknown { get; } = Problem(504, "not-enough-replicas", "unknown");

    public static Reply Of(int status, string body = "", string headers = "") =>
        new($"HTTP/1.1 {status} X\r\nContent-Length: {Encoding.UTF8.GetByteCount(body)}\r\n{headers}\r\n{body}");

    public static Reply Created(ulong version) => Of(201, headers: Tag(version));

    public static Reply Value(string value, ulong version) => Of(200, value, Tag(version));

    public static Reply Problem(int status, string type, string? outcome = null, string headers = "") =>
        Of(status, ProblemJson(status, type, outcome), headers);

    /// <summary>A stream of events that stays open unless it <see cref="Closes"/>.</summary>
    public static Reply Events(string events) =>
        new($"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nConnection: close\r\n\r\n{events}");

    public static string ProblemJson(int status, string type, string? outcome = null) =>
        $$"""{"type":"urn:akka-kv:problem:{{type}}","status":{{status}},"detail":"it is so","outcome":"{{outcome}}"}""";

    private static string Tag(ulong version) => $"ETag: \"{version:x16}\"\r\n";
}
