using CliWrap;
using KvBench.Phases;

namespace KvBench.Volume;

internal static class Programs
{
    /// <summary>Runs a program of .NET, and prints what it says. It is killed when the phase's time is up.</summary>
    public static async Task Execute(this Report report, string[] arguments, CancellationToken end) =>
        await (Cli.Wrap("dotnet").WithArguments(arguments) | (report.Say, report.Say)).ExecuteAsync(end);
}
