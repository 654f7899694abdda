using KvNode.Settings;

namespace KvNode.Commands;

/// <summary>The addresses, folders and arguments of the nodes of a local cluster.</summary>
internal sealed record LocalCluster(IReadOnlyList<LocalCluster.Node> Nodes)
{
    public string Welcome =>
        $"""
        {string.Join('\n', Nodes.Select(node => node.Url))}

        Open one of them in a browser, or try it here:

          curl -i -X PUT --data hello '{Nodes[0].Url}/v0/entity?id=greeting'
          curl -i '{Nodes[^1].Url}/v0/entity?id=greeting'

          {PbmCommand} {Nodes[0].PbmAddress} cluster show

        Data is in {Path.GetDirectoryName(Nodes[0].DataFolder)}. Ctrl+C stops all.
        """;

    /// <summary>Looks in the working directory (a clone), then beside this program; else relies on PATH.</summary>
    private static string PbmCommand
    {
        get
        {
            var beside = Path.Combine(Path.GetDirectoryName(Environment.ProcessPath)!, "pbm");
            return File.Exists("pbm") ? "./pbm" : File.Exists(beside) ? $"'{beside}'" : "pbm";
        }
    }

    /// <exception cref="SettingsException">The configuration, node count or ports are invalid.</exception>
    public static LocalCluster Make(int nodes, IReadOnlyList<string> files, IReadOnlyList<string> assignments)
    {
        if (nodes < 1)
            throw new SettingsException($"--nodes {nodes}: at least 1");
        var first = NodeSettings.Read(ConfigLayers.Load(files, assignments));
        if (first.Http.Port == 0 || first.RemotePort == 0 || first.Pbm.Port == 0)
            throw new SettingsException("a local cluster needs ports to count from, not 0");
        int[] ports = [first.Http.Port, first.RemotePort, first.Pbm.Port, .. OtherPorts(first).Select(p => p.Port)];
        if (ports.Max() + nodes - 1 > ushort.MaxValue)
            throw new SettingsException(
                $"{nodes} ports from {string.Join(", ", ports)} on go beyond {ushort.MaxValue}");

        var peers = string.Join(',', Enumerable.Range(0, nodes).Select(i => $"{first.Host}:{first.RemotePort + i}"));
        return new([.. Enumerable.Range(0, nodes).Select(i => NodeAt(i, first, peers, files, assignments))]);
    }

    private static Node NodeAt(
        int index, NodeSettings first, string peers, IReadOnlyList<string> files, IReadOnlyList<string> assignments)
    {
        var name = $"node{index + 1}";
        var port = first.Http.Port + index;
        var folder = Path.Combine(first.DataFolder, name);
        var pbmPort = first.Pbm.Port + index;
        return new Node(name, $"http://{first.Host}:{port}", $"127.0.0.1:{pbmPort}", folder,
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
            ("--bind-port", first.Bind.Port ?? 0),
            ("--cluster-port", first.Membership.Port),
            ("--cluster-bind-port", first.Membership.BindPort ?? 0),
        ],
        other => other.Port > 0);

    /// <param name="PbmAddress">The address of the node's command server.</param>
    /// <param name="Arguments">The command line of the node's process.</param>
    internal sealed record Node(
        string Name, string Url, string PbmAddress, string DataFolder, IReadOnlyList<string> Arguments);
}
