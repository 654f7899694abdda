using System.Text;
using CliWrap;
using KvTesting.Platform;
using KvTesting.Processes;

namespace KvTesting.Postgres;

/// <summary>
/// A running server. It is the child of a shell that waits for its input to end: so the server ends even with a test
/// process that is killed.
/// </summary>
public sealed class PostgresProcess : IDisposable
{
    private const string Initialize =
        """
        folder=$(mktemp -d)
        "$0/initdb" -D "$folder" -U kv -A trust -E UTF8 --locale=C --no-sync >&2 && echo "$folder"
        """;

    private const string Copy =
        """
        folder=$(mktemp -d)
        "$0/pg_basebackup" -D "$folder" -h 127.0.0.1 -p "$1" -U kv -c fast --no-sync --no-manifest >&2 &&
            touch "$folder/standby.signal" && echo "$folder"
        """;

    private const string Query = """exec "$0/psql" -X -A -t -h 127.0.0.1 -p "$1" -U kv -c "$2" postgres""";

    // A line names the signal of an orderly end; without one the owner is dead, and nobody else will delete the data.
    private const string Serve =
        """
        "$0" -D "$@" & server=$!
        read -r line; ended=$?
        kill -${line:-QUIT} $server 2> /dev/null
        kill -CONT $server 2> /dev/null
        wait $server
        [ $ended -eq 0 ] || rm -rf "$1"
        """;

    // What a commit has written survives a kill -9 of the server without fsync, too: only the machine must not crash.
    private static readonly string[] Options =
    [
        "listen_addresses=127.0.0.1", "unix_socket_directories=", "max_connections=200", "fsync=off",
        "full_page_writes=off",
    ];

    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(60);

    private readonly Process _shell;
    private readonly ManualResetEventSlim _ready = new();
    private readonly StringBuilder _log = new();
    private readonly string _folder;

    private PostgresProcess(string folder, IEnumerable<string> arguments)
    {
        _folder = folder;
        var program = Path.Combine(PostgresBinaries.Folder, "postgres");
        string[] words = [.. PostgresBinaries.AsUser, "sh", "-c", Serve, program, .. arguments];
        _shell = new Process
        {
            StartInfo = new(words[0], words[1..])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                WorkingDirectory = "/",
            },
        };
        _shell.ErrorDataReceived += (_, line) => Log(line.Data);
        _shell.Start();
        _shell.BeginErrorReadLine();
    }

    private int ServerId => int.Parse(File.ReadLines(Path.Combine(_folder, "postmaster.pid")).First());

    /// <returns>The new folder; it belongs to the server's user.</returns>
    public static string InitializeData() => Run(Initialize);

    /// <returns>The folder of a standby, with what the server at this port has now.</returns>
    public static string CopyData(int port) => Run(Copy, $"{port}");

    /// <returns>What the server at this port answers.</returns>
    public static string Sql(int port, string statement) => Run(Query, $"{port}", statement);

    public static void DeleteData(string folder) => Shell("rm -rf \"$0\"", [folder]).Try();

    /// <returns>When the server takes connections.</returns>
    public static PostgresProcess Start(string folder, int port, IEnumerable<string> options)
    {
        var process = new PostgresProcess(
            folder, [folder, "-p", $"{port}", .. Options.Concat(options).SelectMany(option => new[] { "-c", option })]);
        if (process._ready.Wait(StartLimit))
            return process;
        process.Dispose();
        throw new TimeoutException(
            $"PostgreSQL was not ready within {StartLimit.TotalSeconds} s; it said:\n{process._log}");
    }

    /// <summary>kill -9 to the server and its children, and their end.</summary>
    public void Kill()
    {
        var server = ServerId;
        // Stopped first, so that it makes no new children meanwhile.
        Signal(19, server);
        var children = ChildrenOf(server);
        Signal(9, [server, .. children]);
        foreach (var id in children)
            WaitForEnd(id);
    }

    public void Freeze()
    {
        Signal(19, ServerId);
        Signal(19, ChildrenOf(ServerId));
    }

    public void Thaw() => Signal(18, [.. ChildrenOf(ServerId), ServerId]);

    /// <summary>A fast shutdown, as by <c>pg_ctl restart</c>: it ends the sessions and writes a checkpoint.</summary>
    public void ShutDown() => End("INT");

    public void Dispose() => End("QUIT");

    private void End(string signal)
    {
        _shell.StandardInput.WriteLine(signal);
        _shell.WaitForExit();
        _shell.Dispose();
    }

    private static string Run(string script, params string[] arguments) =>
        Shell(script, [PostgresBinaries.Folder, .. arguments]).Succeed().Trim();

    private static Command Shell(string script, IEnumerable<string> arguments)
    {
        string[] words = [.. PostgresBinaries.AsUser, "sh", "-c", script, .. arguments];
        return Cli.Wrap(words[0]).WithArguments(words[1..]).WithWorkingDirectory("/");
    }

    /// <summary>A process that has ended meanwhile is no failure.</summary>
    private static void Signal(int signal, params int[] processes) =>
        Shell("kill $0 $@", [$"-{signal}", .. processes.Select(id => $"{id}")]).Try();

    private static int[] ChildrenOf(int parent) => LinuxProcess.Of(parent).Children;

    private static void WaitForEnd(int id)
    {
        try
        {
            using var process = Process.GetProcessById(id);
            process.WaitForExit();
        }
        catch (ArgumentException)
        {
            // It has ended already.
        }
    }

    private void Log(string? line)
    {
        if (line is null)
            return;
        lock (_log)
            _log.AppendLine(line);
        // A standby goes on with "read-only connections".
        if (line.Contains("database system is ready to accept", StringComparison.Ordinal))
            _ready.Set();
    }
}
