using CliWrap;
using KvTesting.Processes;
using Simulator.Hooks;

namespace Simulator.Tests.Weaving;

/// <summary>The weaver, as a build runs it.</summary>
public sealed class WeaverTests : IDisposable
{
    private readonly string _output = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_output, recursive: true);

    [Fact]
    public async Task A_call_that_no_hook_replaces_fails_the_build_which_names_it()
    {
        // This assembly has such calls, as the one below.
        var (exitCode, errors) = await Weave(typeof(WeaverTests).Assembly.Location);

        Assert.Equal(1, exitCode);
        Assert.Contains("error SIM001: ", errors);
        Assert.Contains($"{nameof(ReadsTheClock)}() calls System.Environment.TickCount64()", errors);
    }

    [Fact]
    public async Task An_exemption_that_is_not_needed_fails_the_build()
    {
        // Nothing in there has to be exempt.
        var (exitCode, errors) = await Weave(typeof(VirtualRuntime).Assembly.Location);

        Assert.Equal(1, exitCode);
        Assert.Contains("is exempt, and calls nothing that would have to be", errors);
    }

    private static long ReadsTheClock() => Environment.TickCount64;

    private async Task<(int ExitCode, string Errors)> Weave(string assembly)
    {
        var weaver = Path.Combine(
            AppContext.BaseDirectory.Replace("Simulator.Tests", "Simulator.Weaver"), "Simulator.Weaver.dll");
        var result = await Cli.Wrap("dotnet")
            .WithArguments(["exec", weaver, typeof(VirtualRuntime).Assembly.Location, _output, assembly]).TryAsync();
        return (result.ExitCode, result.StandardError);
    }
}
