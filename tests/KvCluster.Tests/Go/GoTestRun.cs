using System.Text.Json;
using System.Xml.Linq;
using CliWrap;
using CliWrap.Buffered;

namespace KvCluster.Tests.Go;

/// <summary>What <c>go test -json</c> has reported.</summary>
internal sealed class GoTestRun
{
    /// <summary>Includes the tests that need a ring.</summary>
    public const string WithRing = "-tags=ring";

    private readonly BufferedCommandResult _result;
    private readonly List<Event> _events;

    private GoTestRun(BufferedCommandResult result)
    {
        _result = result;
        _events = [.. result.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonSerializer.Deserialize<Event>(line)!)];
    }

    private IEnumerable<Event> Verdicts =>
        _events.Where(line => line is { Test: not null, Action: "pass" or "fail" or "skip" });

    /// <summary>The tests of the client, which are never taken from Go's cache.</summary>
    /// <remarks>At its timeout, Go prints where each goroutine hangs.</remarks>
    public static Command Command(params string[] options) =>
        GoTool.In(GoTool.ClientFolder, ["test", "-json", "-count=1", "-timeout=3m", WithRing, .. options, "./..."]);

    public static async Task<GoTestRun> Of(Command command) => new(await command.TryAsync(TimeSpan.FromMinutes(4.5)));

    public void SaveAsJUnit(string file)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        var cases = Verdicts.Select(verdict => new XElement(
            "testcase", new XAttribute("name", verdict.Test!), verdict.Action switch
            {
                "fail" => new XElement("failure"),
                "skip" => new XElement("skipped"),
                _ => null,
            }));
        new XElement("testsuite", cases).Save(file);
    }

    public void MustPassWithoutSkips()
    {
        var passed = Verdicts.Where(verdict => verdict.Action == "pass").Select(verdict => verdict.Test).ToList();
        // That includes the output of the compiler, and of tests that a panic has left without a verdict.
        var rest = string.Concat(_events.Where(line => !passed.Contains(line.Test)).Select(line => line.Output));
        Assert.True(
            _result.IsSuccess && passed.Count > 0 && passed.Count == Verdicts.Count(),
            $"not all tests have passed:\n{rest}{_result.StandardError}");
    }

    private sealed record Event(string Action, string? Test, string? Output);
}
