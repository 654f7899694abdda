using CliWrap;

namespace KvCluster.Tests.Clients;

internal static class ClientVariables
{
    /// <summary>What gives a client all nodes and every permission.</summary>
    public static Dictionary<string, string> For(Cluster cluster) => new()
    {
        ["KV_URL"] = string.Join(',', cluster.Nodes.Select(cluster.UrlOf)),
        ["KV_API_KEY"] = cluster.Secure?.AdminKey ?? "",
        ["KV_CA"] = cluster.Secure?.CaFile ?? "",
        ["NO_COLOR"] = "1",
    };

    /// <summary>Adds those variables to the ones that the command has.</summary>
    public static Command Against(this Command command, Cluster cluster) => command.WithEnvironmentVariables(
        variables => variables.Set(command.EnvironmentVariables)
            .Set(For(cluster).ToDictionary(pair => pair.Key, string? (pair) => pair.Value)));
}
