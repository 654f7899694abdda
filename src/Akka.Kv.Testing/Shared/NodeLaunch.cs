using System.Diagnostics;
using System.Text;

namespace Akka.Kv.Testing;

/// <summary>The command of a <see cref="ChildNode"/> that runs the packaged node.</summary>
internal static class NodeLaunch
{
    /// <summary>Variables that are meant for the application, its profiler or another ring.</summary>
    private static readonly string[] ForeignVariables =
        ["KV_", "OTEL_", "ASPNETCORE_", "DOTNET_", "COMPlus_", "CORECLR_"];

    /// <param name="settings">Later ones override earlier ones.</param>
    public static ProcessStartInfo Command(string assembly, IEnumerable<KeyValuePair<string, string>> settings)
    {
        var assignments = settings.SelectMany(setting => new[] { "--set", $"{setting.Key}={setting.Value}" });
        var command = new ProcessStartInfo(
            DotnetHost.Find(), [Path.GetFullPath(assembly), "run", "--end-with-stdin", .. assignments]);
        command.RedirectStandardInput = command.RedirectStandardOutput = command.RedirectStandardError = true;
        command.StandardOutputEncoding = command.StandardErrorEncoding = Encoding.UTF8;
        command.CreateNoWindow = true;
        foreach (var name in command.Environment.Keys.Where(IsForeign).ToList())
            command.Environment.Remove(name);
        command.Environment["DOTNET_ROLL_FORWARD"] = "Major";
        // A killed runtime would leave its diagnostic pipes in the temporary folder.
        command.Environment["DOTNET_EnableDiagnostics"] = "0";
        // Such a node ends before the profiling of hot code pays off.
        command.Environment["DOTNET_TieredPGO"] = "0";
        return command;
    }

    private static bool IsForeign(string name) =>
        ForeignVariables.Any(prefix => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
}
