using Microsoft.Extensions.Logging;

namespace Style.Tests;

/// <summary>A mistake here would hide the errors of every node that a test starts.</summary>
public sealed class NodeErrorsTests
{
    private const string Time = "2030-01-31T12:00:00.000Z";

    [Theory]
    [InlineData($"{Time} error   Journal[2302]: failed", 2302)]
    [InlineData($"node1 | {Time} error   Journal[2302]: failed", 2302)]
    [InlineData($"{Time} error   OneForOneStrategy: failed [akka://kv/user/journal]", 0)]
    [InlineData($$"""{"Timestamp":"{{Time}}","EventId":7,"LogLevel":"Critical","Message":"failed"}""", 7)]
    [InlineData("Unhandled exception. System.InvalidOperationException: failed", 0)]
    public void An_error_of_a_process_is_reported_with_its_stack_unless_that_test_expects_it(string line, int id)
    {
        var errors = NodeErrors.Begin();
        NodeErrors.Expect(id);
        Read(line);
        Assert.Null(errors.TakeUnexpected());

        NodeErrors.Expect(1013);
        Read(line, "   at KvNode.Journal.Take()", $"{Time} warning PeerMonitor[2103]: an error of another", "more");

        Assert.EndsWith($":\n{line}\n   at KvNode.Journal.Take()", errors.TakeUnexpected());
    }

    [Fact]
    public void An_error_in_this_process_is_reported_and_a_warning_is_not()
    {
        var errors = NodeErrors.Begin();
        var log = NodeErrors.Loggers.CreateLogger("node");

        log.LogWarning("slow");
        log.LogError(new InvalidOperationException("a bug"), "failed");

        Assert.Matches("had 1 errors.*\n.*failed\n.*a bug$", errors.TakeUnexpected());
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task A_process_that_crashes_without_a_word_is_reported()
    {
        var errors = NodeErrors.Begin();

        using (var process = new KvTesting.Processes.ChildProcess(["-c", "exit 139"], program: "bash"))
            await process.WaitForExit(Eventually.Patience);

        Assert.EndsWith("crashed with exit code 139", errors.TakeUnexpected());
    }

    private static void Read(params string[] lines) => Array.ForEach(lines, new ErrorLines().Read);
}
