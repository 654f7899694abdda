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
}
