using System.CommandLine;
using System.CommandLine.Help;
using KvCommands;
using KvCommands.Data;
using KvNode.Access;
using KvNode.Commands.Secure;
using KvNode.Logging;
using KvNode.Membership;
using KvNode.Repair;
using KvNode.Storage;
using KvPlatform;
using KvPlatform.Text;

namespace KvNode.Commands;

/// <summary>The commands and their options.</summary>
internal static class CommandLine
{
    public const string Name = DataCommand.ProgramName;

    /// <summary>Lets a parent process stop the node by closing its standard input.</summary>
    public const string EndWithStdin = "--end-with-stdin";

    private static readonly Option<bool> Stdin = new(EndWithStdin) { Hidden = true };

    private static readonly Option<string[]> Config = new("--config")
    {
        Description = "configuration file in HOCON; repeatable, and later files override earlier ones",
        HelpName = "FILE.conf",
    };

    private static readonly Option<string[]> Set = new("--set")
    {
        Description = "override one configuration key; repeatable",
        HelpName = "key=value",
    };

    private static readonly Option<string> Host =
        new("--host") { Description = "name or address that this node advertises to its peers [default: 127.0.0.1]" };
    private static readonly Option<string> Data =
        new("--data") { Description = "data folder [default: ./data]", HelpName = "FOLDER" };
    private static readonly Option<int?> HttpPort = new("--http-port") { Description = "HTTP port [default: 8080]" };

    private static readonly Option<int?> HttpsPort =
        new("--https-port") { Description = "HTTPS port, with --secure [default: 8443]" };
    private static readonly Option<int?> RemotePort =
        new("--remote-port") { Description = "port at which peers reach this node [default: 4053]" };

    private static readonly Option<string> BindHost = new("--bind-host")
    {
        Description = "address to listen on for peers; 0.0.0.0 for all of IPv4, * for all [default: --host]",
    };

    private static readonly Option<int?> BindPort =
        new("--bind-port") { Description = "port to listen on for peers [default: --remote-port]" };

    private static readonly Option<int?> ClusterPort =
        new("--cluster-port") { Description = "port for Akka.Cluster [default: any free port]" };

    private static readonly Option<int?> ClusterBindPort =
        new("--cluster-bind-port") { Description = "port to listen on for Akka.Cluster [default: --cluster-port]" };

    private static readonly Option<int?> PbmPort =
        new("--pbm-port") { Description = "port for pbm commands [default: 9110]" };

    private static readonly Option<string> Peers = new("--peers")
    {
        Description = "initial members of the ring, including this node [default: this node alone]",
        HelpName = "host:remote-port,...",
    };

    private static readonly Option<string> Join = new("--join")
    {
        Description = "join a running ring through any of these members, or a name that reaches one",
        HelpName = "host:remote-port,...",
    };

    private static readonly Option<string> Zone =
        new("--zone") { Description = "rack or availability zone of this node [default: off]" };

    private static readonly Option<string> Journal = new("--journal")
    {
        Description = "kind of journal; a data folder with the other kind is converted [default: the folder's own, or "
            + "sqlite]",
        HelpName = "sqlite|segments",
    };

    private static readonly Option<string> SecureFiles = new("--secure")
    {
        Description = "folder with this node's certificates and access.conf; turns on TLS and API keys",
        HelpName = "FOLDER",
        Validators =
        {
            // An unset shell variable must not start an open node.
            given =>
            {
                if (given.Tokens.Any(folder => TypedText.Meant(folder.Value).Length == 0))
                    given.AddError("--secure needs a folder, but its value is empty");
            },
        },
    };

    private static readonly Option<bool> Insecure = new("--insecure")
    {
        Description = "listen beyond loopback without --secure; anyone who reaches the node then has full access",
    };

    private static readonly Option<bool> AllowSplit = new("--allow-split-transactions")
    {
        Description = "found a ring from node backups even though they may hold only part of a transaction",
    };

    private static readonly Option<bool> PrintConfig =
        new("--print-config") { Description = "print the effective configuration, with secrets masked, and exit" };

    private static readonly Option<string> Target = new("--to")
    {
        Description = "destination of the backup; must be new or empty",
        HelpName = "FOLDER",
        Required = true,
    };

    private static readonly Option<bool> SecureLocal =
        new("--secure") { Description = "turn on TLS and API keys, with files generated in the data folder" };

    private static readonly Option<int> Nodes =
        new("--nodes") { Description = "number of nodes", DefaultValueFactory = _ => 3 };

    /// <summary>The commands handle exceptions and signals themselves.</summary>
    public static InvocationConfiguration Invocation { get; } = new()
    {
        EnableDefaultExceptionHandler = false,
        ProcessTerminationTimeout = null,
    };

    public static Command Create()
    {
        var root = OwnCommands();
        ClientCommands.AddTo(root, chosen: null);
        return root;
    }

    public static ParseResult Parse(string[] arguments)
    {
        var root = OwnCommands();
        var configuration = ClientCommands.AddTo(root, arguments.FirstOrDefault());
        // A prefix may begin with '@', which otherwise names a file of arguments.
        if (arguments is [SecureCommand.Name, ..])
            configuration = new() { ResponseFileTokenReplacer = null };
        return root.Parse(arguments, configuration);
    }

    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] arguments, InvocationConfiguration invocation)
    {
        if (arguments is [] or ["help"])
        {
            await (arguments is [] ? invocation.Error : invocation.Output).WriteLineAsync(Overview.Of(Create()));
            return arguments is [] ? ExitCode.BadUsage : ExitCode.CleanStop;
        }

        // Only the names of commands are kept: after a "--", the command would run with --help as its argument.
        if (arguments is ["help", .. var topic])
            arguments = [.. topic[..UsageAdvice.Follow(Create(), topic).Depth], "--help"];
        var parsed = Parse(arguments);
        if (parsed.Errors.Count == 0)
            return await parsed.InvokeAsync(invocation);
        foreach (var line in UsageAdvice.For(parsed, arguments))
            await invocation.Error.WriteLineAsync(Escaping.Message(line));
        return ExitCode.BadUsage;
    }

    private static Command OwnCommands() => new(Name, "A leaderless, replicated key-value store over HTTP")
    {
        new HelpOption { Action = new Overview() }, new VersionOption(),
        Run(), Local(), Backup(), SecureCommand.Create(),
    };

    private static Command Run()
    {
        var command = new Command("run", "Runs one node")
        {
            Config, Set, Host, HttpPort, HttpsPort, RemotePort, PbmPort, Data, Peers, Join, Zone, Stdin,
            BindHost, BindPort, ClusterPort, ClusterBindPort, Journal, SecureFiles, Insecure, AllowSplit, PrintConfig,
        };
        RestoreOptions.AddToRun(command);
        command.SetAction(parsed =>
        {
            var files = parsed.GetValue(Config) ?? [];
            var streams = parsed.InvocationConfiguration;
            string[] assignments = [.. parsed.GetValue(Set) ?? [], .. Assignments(parsed)];
            return parsed.GetValue(PrintConfig)
                ? RunCommand.PrintConfigAsync(files, assignments, streams.Output, streams.Error)
                : ProcessOutput.RunAsync(() => RunCommand.RunAsync(
                    files, assignments, RestoreOptions.SourceIn(parsed), parsed.GetValue(Stdin)));
        });
        return command;
    }

    private static Command Local()
    {
        var command = new Command("local", "Runs a local ring, one process per node, on consecutive ports")
        {
            Nodes, Config, Set, Host, HttpPort, HttpsPort, RemotePort, PbmPort, Data, Journal, SecureLocal, Insecure,
        };
        RestoreOptions.AddToLocal(command);
        command.SetAction(parsed => ProcessOutput.RunAsync(() => LocalCommand.RunAsync(
            parsed.GetValue(Nodes),
            parsed.GetValue(Config) ?? [],
            [.. parsed.GetValue(Set) ?? [], .. Assignments(parsed)],
            parsed.GetValue(SecureLocal),
            RestoreOptions.ArgumentsIn(parsed))));
        return command;
    }

    private static Command Backup()
    {
        var command = new Command("backup", "Backs up the data of one node, running or stopped")
        {
            Config, Set, Data, Target,
        };
        command.SetAction(parsed => ProcessOutput.RunAsync(() => BackupCommand.RunAsync(
            parsed.GetValue(Config) ?? [],
            [.. parsed.GetValue(Set) ?? [], .. Assignments(parsed)],
            parsed.GetValue(Target)!)));
        return command;
    }

    /// <summary>Turns the named options into assignments. Texts are quoted, so HOCON takes them literally.</summary>
    private static IEnumerable<string> Assignments(ParseResult parsed)
    {
        if (parsed.GetValue(Host) is { } host)
            yield return $"kv.node.host={ConfigLayers.Quote(host)}";
        if (parsed.GetValue(HttpPort) is { } httpPort)
            yield return $"kv.http.port={httpPort}";
        if (parsed.GetValue(HttpsPort) is { } httpsPort)
            yield return $"kv.http.https-port={httpsPort}";
        if (parsed.GetValue(RemotePort) is { } remotePort)
            yield return $"kv.node.remote-port={remotePort}";
        if (parsed.GetValue(BindHost) is { } bindHost)
            yield return $"kv.node.bind-host={ConfigLayers.Quote(bindHost)}";
        if (parsed.GetValue(BindPort) is { } bindPort)
            yield return $"kv.node.bind-port={bindPort}";
        if (parsed.GetValue(ClusterPort) is { } clusterPort)
            yield return $"kv.cluster.port={clusterPort}";
        if (parsed.GetValue(ClusterBindPort) is { } clusterBindPort)
            yield return $"kv.cluster.bind-port={clusterBindPort}";
        if (parsed.CommandResult.Command.Options.Contains(PbmPort) && parsed.GetValue(PbmPort) is { } pbmPort)
            yield return $"petabridge.cmd.port={pbmPort}";
        if (parsed.GetValue(SecureFiles) is { } secure)
            yield return $"{AccessSettings.FolderKey}={ConfigLayers.Quote(secure)}";
        if (parsed.GetValue(Insecure))
            yield return $"{AccessSettings.InsecureKey}=on";
        if (parsed.GetValue(AllowSplit))
            yield return $"{RepairSettings.AllowSplitKey}=on";
        if (parsed.GetValue(Data) is { } data)
            yield return $"kv.node.data={ConfigLayers.Quote(data)}";
        if (parsed.CommandResult.Command.Options.Contains(Peers) && parsed.GetValue(Peers) is { } peers)
            yield return $"kv.ring.nodes={ConfigLayers.Quote(peers)}";
        if (parsed.CommandResult.Command.Options.Contains(Join) && parsed.GetValue(Join) is { } join)
            yield return $"kv.ring.join={ConfigLayers.Quote(join)}";
        if (parsed.GetValue(Zone) is { } zone)
            yield return $"{RingSettings.ZoneKey}={ConfigLayers.Quote(zone)}";
        if (parsed.GetValue(Journal) is { } journal)
            yield return $"{StorageSettings.JournalKey}={ConfigLayers.Quote(journal)}";
    }
}
