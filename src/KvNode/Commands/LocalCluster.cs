using KvNode.Access;
using KvNode.Clustering;
using KvNode.Hosting;

namespace KvNode.Commands;

/// <summary>The addresses, folders and arguments of the nodes of a local cluster.</summary>
/// <param name="Access">Null for an open cluster.</param>
internal sealed record LocalCluster(IReadOnlyList<LocalCluster.Node> Nodes, LocalAccess? Access)
{
    /// <param name="secure">Makes a secure folder in the data folder, unless the configuration names one.</param>
    /// <exception cref="SettingsException">The configuration, node count or ports are invalid.</exception>
    /// <exception cref="IOException">No node can run here, or the secure folder cannot be written.</exception>
    public static async Task<LocalCluster> MakeAsync(
        int nodes, IReadOnlyList<string> files, IReadOnlyList<string> assignments, bool secure, DateTimeOffset now)
    {
        if (nodes < 1)
            throw new SettingsException($"--nodes {nodes}: must be at least 1");
        var first = NodeSettings.Read(ConfigLayers.Load(files, assignments));
        CheckPorts(nodes, first, secure || first.Access.IsOn);
        if (NodeStorage.WhyUnsupported(first) is { } unsupported)
            throw new IOException(unsupported);

        LocalAccess? access = null;
        if (first.Access.Folder is { } given)
        {
            access = new(given, Path.GetDirectoryName(first.Access.KeysFile) ?? given);
        }
        else if (secure)
        {
            access = await LocalAccess.PrepareAsync(Path.Combine(first.DataFolder, "secure"), first.Host, now);
            assignments = [.. assignments, $"{AccessSettings.FolderKey}={ConfigLayers.Quote(access.NodeFolder)}"];
            first = NodeSettings.Read(ConfigLayers.Load(files, assignments));
        }

        Exposure.Check(first);
        // Akka.Cluster would place its shards during a newcomer's first load, and no request depends on it.
        if (!ConfigLayers.IsGiven(MembershipSettings.StartDelayKey, files, assignments))
            assignments = [.. assignments, $"{MembershipSettings.StartDelayKey}=60s"];
        var peers = string.Join(',', Enumerable.Range(0, nodes).Select(i => $"{first.Host}:{first.RemotePort + i}"));
        return new([.. Enumerable.Range(0, nodes).Select(i => NodeAt(i, first, peers, files, assignments))], access);
    }

    private static void CheckPorts(int nodes, NodeSettings first, bool secure)
    {
        int[] ports = [first.HttpPort, first.RemotePort, first.Pbm.Port, .. OtherPorts(first).Select(p => p.Port)];
        if (secure)
            ports = [.. ports.Union([first.HttpsPort])];
        if (ports.Contains(0))
            throw new SettingsException("a local cluster uses consecutive ports, so none of its ports can be 0");
        if (ports.Max() + nodes - 1 > ushort.MaxValue)
            throw new SettingsException(
                $"{nodes} consecutive ports starting at {string.Join(", ", ports)} would exceed {ushort.MaxValue}");
    }

    private static Node NodeAt(
        int index, NodeSettings first, string peers, IReadOnlyList<string> files, IReadOnlyList<string> assignments)
    {
        var name = $"node{index + 1}";
        var port = first.HttpPort + index;
        var folder = Path.Combine(first.DataFolder, name);
        var pbmPort = first.Pbm.Port + index;
        var plainUrl = $"http://{first.Host}:{port}";
        var url = first.Access.IsOn ? $"https://{first.Host}:{first.HttpsPort + index}" : plainUrl;
        return new Node(name, url, plainUrl, $"127.0.0.1:{pbmPort}", folder,
        [
            "run", .. files.SelectMany(file => new[] { "--config", file }),
            .. assignments.SelectMany(set => new[] { "--set", set }),
            "--http-port", $"{port}", "--remote-port", $"{first.RemotePort + index}",
            "--pbm-port", $"{pbmPort}",
            .. OtherPorts(first).SelectMany(other => new[] { other.Flag, $"{other.Port + index}" }),
            "--data", folder, "--peers", peers,
            CommandLine.EndWithStdin,
        ]);
    }

    /// <summary>The optional ports that the configuration fixes.</summary>
    private static (string Flag, int Port)[] OtherPorts(NodeSettings first) => Array.FindAll<(string, int Port)>(
        [
            ("--https-port", first.Access.IsOn ? first.HttpsPort : 0),
            ("--bind-port", first.Bind.Port ?? 0),
            ("--cluster-port", first.Membership.Port),
            ("--cluster-bind-port", first.Membership.BindPort ?? 0),
        ],
        other => other.Port > 0);

    /// <param name="PlainUrl">Answers health probes, also on a secured node.</param>
    /// <param name="PbmAddress">The address of the node's command server.</param>
    /// <param name="Arguments">The command line of the node's process.</param>
    internal sealed record Node(
        string Name, string Url, string PlainUrl, string PbmAddress, string DataFolder,
        IReadOnlyList<string> Arguments);
}
