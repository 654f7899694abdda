using CliWrap;
using KvTesting.Needs;

namespace KvTesting.Processes;

/// <summary>Runs <see cref="Programs.Go"/>, which may download neither modules nor another toolchain.</summary>
public static class GoTool
{
    public static string ClientFolder => Repository.PathOf("clients/go");

    /// <summary>They also serve a script, which finds <c>go</c> and <c>gofmt</c> on its path.</summary>
    public static Dictionary<string, string?> Variables => new()
    {
        ["PATH"] = $"{Path.GetDirectoryName(Programs.Go)}{Path.PathSeparator}"
            + Environment.GetEnvironmentVariable("PATH"),
        ["GOTOOLCHAIN"] = "local",
        ["GOPROXY"] = "off",
        // Git refuses to describe another user's checkout to root.
        ["GOFLAGS"] = "-buildvcs=false",
    };

    public static Command In(string folder, params string[] arguments) =>
        Cli.Wrap(Programs.Go!).WithArguments(arguments).WithWorkingDirectory(folder)
            .WithEnvironmentVariables(Variables);
}
