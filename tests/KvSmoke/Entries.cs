using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;

namespace KvSmoke;

/// <summary>Writes to a node, and remembers what it and every copy of its data must hold.</summary>
internal sealed class Entries
{
    /// <summary>Above the 16 KiB from which a flush puts a value into a blob file.</summary>
    private const int Large = 200_000;

    private const int Writers = 4;
    private const int WritesBeforeKill = 200;

    /// <summary>In the order of their UTF-8 bytes, as a listing has them.</summary>
    private static readonly string[] Words = ["words/Grüße", "words/ключ", "words/键 值", "words/🔑"];

    private static readonly byte[] AllBytes = [.. Enumerable.Range(0, 256).Select(value => (byte)value)];

    private ConcurrentDictionary<string, byte[]> _values = new();

    /// <summary>The writes that a kill has left without an answer.</summary>
    private KeyValuePair<string, byte[]>[] _unanswered = [];

    public static Entries Load(string file) =>
        new() { _values = JsonSerializer.Deserialize<ConcurrentDictionary<string, byte[]>>(File.ReadAllBytes(file))! };

    public void Save(string file) => File.WriteAllBytes(file, JsonSerializer.SerializeToUtf8Bytes(_values));

    public async Task FlushLargeValue(Node node)
    {
        await Put(node.Http, "large/flushed", Bytes(new Random(Large), Large));
        await node.Pbm("kv", "flush");
    }

    /// <summary>Leaves some entries in the state's files, and later changes to them only in the journal.</summary>
    public async Task WriteEveryKind(Node node)
    {
        var http = node.Http;
        var random = new Random(0);
        await Put(http, "empty", []);
        await Put(http, "all bytes", AllBytes);
        foreach (var key in Words.Concat(["replaced", "deleted before the flush", "deleted after the flush"]))
            await Put(http, key, Encoding.UTF8.GetBytes(key));
        await Delete(http, "deleted before the flush");
        await http.PutIfAbsent("conditional", _values["conditional"] = Bytes(random, 20), HttpStatusCode.Created);
        await http.PutIfAbsent("conditional", Bytes(random, 20), HttpStatusCode.PreconditionFailed);

        await node.Pbm("kv", "flush");

        await Put(http, "large/journaled", Bytes(random, Large));
        await Put(http, "replaced", Bytes(random, 20));
        await Delete(http, "deleted after the flush");
    }

    public async Task KillAmidWrites(Node node)
    {
        var enough = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var goal = _values.Count + WritesBeforeKill;
        var writers = Enumerable.Range(1, Writers).Select(WriteUntilKilled).ToList();
        // A writer ends early only by failing.
        await await Task.WhenAny(writers.Append<Task>(enough.Task));
        await node.Kill();
        _unanswered = await Task.WhenAll(writers);

        async Task<KeyValuePair<string, byte[]>> WriteUntilKilled(int writer)
        {
            var random = new Random(writer);
            for (var count = 0; ; count++)
            {
                var (key, value) = ($"load/{writer}/{count}", Bytes(random, random.Next(2000)));
                try
                {
                    await Put(node.Http, key, value);
                }
                catch (Exception e) when (enough.Task.IsCompleted && e is HttpRequestException or SocketException)
                {
                    return new(key, value);
                }

                if (_values.Count >= goal)
                    enough.TrySetResult();
            }
        }
    }

    public async Task PassThroughPipes(Node node)
    {
        const string Key = "piped/é Ж 中";
        // A byte order mark, line ends and Ctrl+Z are what a stream in text mode would change.
        byte[] value = [0xEF, 0xBB, 0xBF, 0x0D, 0x0A, .. AllBytes, .. Bytes(new Random(9), Large), 0x0D, 0x0A];
        await node.Command(["put", Key], _values[Key] = value);
        SmokeFailure.UnlessEqual("the input of put", value, await node.Http.Get(Key));
        SmokeFailure.UnlessEqual("the output of get", value, await node.Command(["get", Key]));
        var lines = Encoding.UTF8.GetBytes(string.Join('\n', Words) + '\n');
        SmokeFailure.UnlessEqual("the output of list", lines, await node.Command(["list", "words/"]));
    }

    /// <summary>Demands exactly these entries. An unanswered write may be lost, but once found it must stay.</summary>
    public async Task Check(Node node)
    {
        var keys = await node.Http.Keys();
        foreach (var (key, value) in _unanswered.Where(write => keys.Contains(write.Key)))
            _values[key] = value;
        _unanswered = [];
        var missing = _values.Keys.Except(keys).ToList();
        var extra = keys.Except(_values.Keys).ToList();
        if (missing.Count + extra.Count > 0)
            throw new SmokeFailure($"{_values.Count} keys", $"{Some(missing)} missing, {Some(extra)} unexpected");
        foreach (var (key, value) in _values)
            SmokeFailure.UnlessEqual($"the value of '{key}'", value, await node.Http.Get(key));

        static string Some(List<string> names) => $"{names.Count} [{string.Join(", ", names.Take(5))}]";
    }

    private static byte[] Bytes(Random random, int count)
    {
        var bytes = new byte[count];
        random.NextBytes(bytes);
        return bytes;
    }

    private async Task Put(Client http, string key, byte[] value)
    {
        await http.Put(key, value);
        _values[key] = value;
    }

    private async Task Delete(Client http, string key)
    {
        await http.Delete(key);
        _values.TryRemove(key, out _);
    }
}
