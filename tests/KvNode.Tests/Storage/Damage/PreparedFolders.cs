using System.Net;
using KvNode.Files;
using KvNode.Storage.Journals;
using KvTesting.Platform;

namespace KvNode.Tests.Storage.Damage;

/// <summary>
/// Data folders of a node with some keys in the state's files, some in the journal, and some of them in both with
/// another value: as kill -9 leaves them, and with all of the journal in its main file.
/// </summary>
public sealed class PreparedFolders : IAsyncLifetime
{
    private const int Flushed = 300;
    private const int Keys = 400;
    private const int FirstOverwritten = 200;

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-damage-").FullName;

    public string Killed => Path.Combine(_folder, "killed");

    /// <summary>Without a write-ahead log.</summary>
    public string Merged => Path.Combine(_folder, "merged");

    public static IEnumerable<string> AllKeys => Enumerable.Range(0, Keys).Select(KeyOf);

    public static string ValueOf(string key) => $"{key}, round {(IsOverwritten(key) ? 2 : 1)}, {new string('.', 100)}";

    public async Task InitializeAsync()
    {
        await Prepare(Killed, "sqlite", folder => new StoredFiles(folder).Events() == 0);
        new StoredFiles(Killed).CopyTo(Merged);
        // The last one who closes a database merges its log.
        new StoredFiles(Merged).Events();
    }

    /// <summary>Made at the first call.</summary>
    public async Task<string> KilledWithSegments()
    {
        var killed = Path.Combine(_folder, "segments");
        if (!Directory.Exists(killed))
            await Prepare(killed, "segments", IsTrimmed);
        return killed;

        static bool IsTrimmed(string folder)
        {
            using var journal = FolderJournal.Of(new FolderFiles(folder)).Snapshot();
            return !journal.Events(journal.Names().Single(), after: 0).Any();
        }
    }

    public Task DisposeAsync()
    {
        TestFiles.DeleteFolder(_folder);
        return Task.CompletedTask;
    }

    public static Task<NodeHost> Start(string folder, params string[] more)
    {
        string[] assignments =
        [
            "kv.node.remote-port=0", $"kv.node.data={folder}", "kv.http.port=0", "kv.pbm.enabled=off",
            .. BusyMachine.Settings, .. more,
        ];
        return NodeHost.StartAsync(
            NodeSettings.Read(ConfigLayers.Load([], assignments)), NodeErrors.Loggers, TimeProvider.System);
    }

    /// <summary>All keys, with their values.</summary>
    public static Task PutAll(HttpClient client) => Put(client, Enumerable.Range(0, Keys), ValueOf);

    public static HttpClient ClientOf(NodeHost node) => new()
    {
        BaseAddress = new Uri($"http://127.0.0.1:{node.HttpPort}"),
    };

    private static async Task Prepare(string killed, string journal, Func<string, bool> isTrimmed)
    {
        var running = $"{killed}-running";
        await using var node = await Start(
            running, $"kv.storage.flush-after-events={Flushed}", $"kv.storage.journal={journal}").WithoutProbes();
        using var client = ClientOf(node);
        await Put(client, Enumerable.Range(0, Flushed), key => ValueOf(key).Replace("round 2", "round 1"));
        await Eventually.Holds(() => isTrimmed(running), "all events are flushed, and trimmed from the journal");
        await Put(client, Enumerable.Range(FirstOverwritten, Keys - FirstOverwritten), ValueOf);
        // Nobody looks for what the last transaction has: damage there looks as if it had never ended.
        await Put(client, [Keys], ValueOf);
        await Put(client, [Keys + 1], ValueOf);
        new StoredFiles(running).CopyTo(killed);
    }

    private static string KeyOf(int number) => $"key{number:d4}";

    private static bool IsOverwritten(string key) => string.CompareOrdinal(key, KeyOf(FirstOverwritten)) >= 0
        && string.CompareOrdinal(key, KeyOf(Flushed)) < 0;

    private static async Task Put(HttpClient client, IEnumerable<int> keys, Func<string, string> valueOf)
    {
        foreach (var some in keys.Select(KeyOf).Chunk(50))
        {
            await Task.WhenAll(some.Select(async key =>
            {
                using var answer = await client.PutAsync(
                    $"/v0/entity?id={key}&timeout=30000", new StringContent(valueOf(key)));
                Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
            }));
        }
    }
}
