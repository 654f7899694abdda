using CliWrap;

namespace KvCluster.Tests.JavaScript;

internal static class Npm
{
    public static string ClientFolder => Repository.PathOf("clients/js");

    public static Command In(string folder, params string[] arguments) =>
        Cli.Wrap("npm").WithArguments(arguments).WithWorkingDirectory(folder);

    /// <summary>Unlike <see cref="OneShot.Succeed"/> it shows both streams, since linters report to either.</summary>
    public static async Task MustPass(this Command command)
    {
        var result = await command.TryAsync(TimeSpan.FromMinutes(4));
        Assert.True(result.IsSuccess, $"{command} has failed:\n{result.StandardOutput}{result.StandardError}");
    }

    /// <summary>What gives a client all nodes and every permission.</summary>
    public static Dictionary<string, string> VariablesFor(Cluster cluster) => new()
    {
        ["KV_URL"] = string.Join(',', cluster.Nodes.Select(cluster.UrlOf)),
        ["KV_API_KEY"] = cluster.Secure?.AdminKey ?? "",
        ["KV_CA"] = cluster.Secure?.CaFile ?? "",
        ["NO_COLOR"] = "1",
    };
}
