using System.CommandLine;
using System.Diagnostics.Metrics;
using KvNode;
using KvNode.Access;
using KvNode.Admin.Pbm;
using KvNode.Settings;
using KvTesting.Secure;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace Pbm.Tests.Support;

/// <summary>A command server under <c>--secure</c>: alone with the tests' commands, or within a whole node.</summary>
internal sealed class SecuredNode : IAsyncDisposable
{
    private const int ListeningEvent = 30;

    private readonly FakeLoggerProvider _log = new();
    private readonly Meter _meter = new("pbm");
    private readonly LoggerFactory _loggers;
    private IAsyncDisposable? _running;
    private NodeAccess? _access;
    private MetricCollector<long>? _refusals;

    public SecuredNode() => _loggers = new([_log, NodeErrors.Provider]);

    public TestSecureFolder Folder { get; } = new();

    public TextPalette Text { get; } = new();

    public IEnumerable<string> Log => _log.Collector.GetSnapshot().Select(record => record.Message);

    public IEnumerable<string> Refusals => _refusals!.GetMeasurementSnapshot().Select(one => $"{one.Tags["reason"]}");

    public string Address => _log.Collector.GetSnapshot()
        .Single(record => record.Id.Id == ListeningEvent && record.Category == typeof(CommandServer).FullName)
        .Message.Split("https://")[1];

    public async Task StartAsync(AccessSettings? settings = null, Command? palette = null, TimeProvider? time = null)
    {
        settings ??= AccessSettings.Default;
        _access = NodeAccess.Load(settings with { Folder = Folder.Path }, "localhost", time ?? TimeProvider.System)!;
        var counter = CommandAccess.CreateCounter(_meter);
        _refusals = new(counter);
        _running = await CommandServer.StartAsync(
            TestNode.Settings, [palette ?? Text.Create()], new(_access, counter, _log.CreateLogger("")), _loggers,
            TimeProvider.System);
    }

    public async Task StartWholeAsync() => _running = await NodeHost.StartAsync(
        NodeSettings.Read(ConfigLayers.Load([], [
            $"kv.access.folder={Folder.Path}", $"kv.node.data={Folder.FileOf("data")}", "kv.node.remote-port=0",
            "kv.http.enabled=off", "petabridge.cmd.port=0", "kv.access.reload-interval=10ms", .. BusyMachine.Settings,
        ])),
        _loggers, TimeProvider.System);

    public void Reload()
    {
        _access!.Reload(_log.CreateLogger(""));
        _access.Reload(_log.CreateLogger(""));
    }

    public void AnnounceExpiries() => _access!.AnnounceExpiries(_log.CreateLogger(""));

    public Task<(int ExitCode, string Output)> RunAsync(string? key, string command) =>
        PbmAsync(key, $"--ca \"{Folder.CaFile}\" {Address} {command}");

    public async Task<string[]> CompleteAsync(string? key, string line)
    {
        using var client = new NodeClient(Read(key, $"--ca=\"{Folder.CaFile}\" {Address}"), Console.Out, Console.Out);
        return await client.CompleteAsync(line);
    }

    public static async Task<(int ExitCode, string Output)> PbmAsync(string? key, string line)
    {
        var options = Read(key, $"--timeout 30 {line}");
        var output = new StringWriter { NewLine = "\n" };
        using var client = new NodeClient(options, output, output);
        return (await client.RunAsync(options.Command), output.ToString().TrimEnd());
    }

    public async ValueTask DisposeAsync()
    {
        if (_running is not null)
            await _running.DisposeAsync();
        foreach (var part in new IDisposable?[] { _refusals, _meter, _loggers, _log, Folder })
            part?.Dispose();
    }

    private static PbmOptions Read(string? key, string line) => PbmOptions.Read(
        CommandWords.Split(line)!, name => name == "KV_API_KEY" ? key : null, Console.Out, Console.Out, out _)!;
}
