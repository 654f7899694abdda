using CliWrap;
using KvTesting.Processes;

namespace Simulator.Tests.Support;

/// <summary>Runs a scenario in a process of its own.</summary>
internal static class OwnProcess
{
    public static async Task<(int ExitCode, string Output, string Errors)> Run(string scenario, ulong seed)
    {
        var result = await Cli.Wrap("dotnet")
            .WithArguments(["exec", typeof(OwnProcess).Assembly.Location, scenario, seed.ToString()]).TryAsync();
        return (result.ExitCode, result.StandardOutput, result.StandardError);
    }
}
