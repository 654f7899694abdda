using System.Text.RegularExpressions;

namespace KvCluster.Tests.Tutorial;

/// <summary>
/// Runs docs/tutorial.md in one shell, with the installed packages. Each block must end with exit code 0, and print
/// the block of text that follows it, if there is one.
/// </summary>
[Collection(nameof(Packages))]
[Needs(Need.Packages, Need.Curl, Need.ShellTools), InGate]
public sealed class TutorialTests(Packages packages) : IDisposable
{
    private const string EndOfStep = "--- exit code ";

    /// <summary>On busy cores, cold nodes miss the default time limits. No step waits for one of them.</summary>
    private const string Patience =
        "--set kv.replication.deadline=20s --set kv.replication.slow-after=20s --set kv.peers.silent-after=20s "
        + "--set kv.hints.catch-up-timeout=30s --set kv.admin.report-timeout=20s --set kv.peers.hello-timeout=20s";

    private static readonly TimeSpan StepLimit = TimeSpan.FromMinutes(2);

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Each_step_prints_what_the_page_shows()
    {
        var steps = TutorialPage.Read();
        Assert.Contains(steps, step => step.Output is not null);

        using var shell = Start(steps);
        foreach (var (index, step) in steps.Index())
        {
            await Eventually.Holds(
                () => Task.FromResult(shell.Output), _ => Results(shell).Count > index,
                $"the end of\n{step.Commands}", StepLimit, everyMs: 100);

            var (printed, exitCode) = Results(shell)[index];
            if (exitCode != "0" || printed != (step.Output ?? printed))
            {
                Assert.Fail(
                    $"{step.Commands}\nended with {exitCode} and printed\n{printed}\nThe page shows\n{step.Output}\n"
                    + $"The whole session:\n{shell.Output}\n{EndsOfLogs()}");
            }
        }
    }

    /// <summary>The standard output and exit code of each finished step.</summary>
    private static List<(string Printed, string ExitCode)> Results(ChildProcess shell) =>
    [
        .. Regex.Matches(shell.StandardOutput, $@"\G(.*?){EndOfStep}(\d+)\n", RegexOptions.Singleline)
            .Select(step => (step.Groups[1].Value, step.Groups[2].Value)),
    ];

    private ChildProcess Start(IEnumerable<TutorialPage.Step> steps)
    {
        var script = string.Concat(steps.Select(step => $"{step.Commands}echo \"{EndOfStep}$?\"\n"))
            .Replace("akka-kv run ", $"akka-kv run {Patience} ");
        var environment = new Dictionary<string, string>
        {
            ["PATH"] = $"{Path.GetDirectoryName(packages.Node)}:{Environment.GetEnvironmentVariable("PATH")}",
            ["KV_API_KEY"] = "",
            ["KV_CA"] = "",
        };
        // The shell outlives its nodes, so that disposing of it ends them too.
        return new ChildProcess(["--chdir", _folder.Path, "bash", "-c", script + "wait"], environment, "env");
    }

    private string EndsOfLogs() => string.Join('\n', Directory.GetFiles(_folder.Path, "*.log").Order()
        .SelectMany(log => File.ReadLines(log).TakeLast(15).Prepend(Path.GetFileName(log))));
}
