using KvTesting.Releases;

namespace KvCluster.Tests.Journal;

/// <summary>A node alone in its ring, so that no peer can hide a loss, and its acknowledged writes.</summary>
/// <param name="settings">For each launch.</param>
internal sealed class LoneNode(string dataFolder, params string[] settings) : IDisposable
{
    /// <summary>Of 100 writes, the first ones reach the state and are trimmed, and the last ones do not.</summary>
    private static readonly string[] Flushing = ["--set", "kv.storage.flush-after-events=70"];

    private readonly SortedDictionary<string, string> _written = new(StringComparer.Ordinal);
    private int _rounds;

    public Node Node { get; } = new("node", dataFolder);

    public string Folder => dataFolder;

    public string Output => Node.Process.Output;

    /// <param name="journal">Null names none.</param>
    public Task Start(string? journal, params string[] more)
    {
        Launch(journal, more);
        return Node.WaitUntilReady();
    }

    /// <returns>Its exit code.</returns>
    public async Task<int> FailToStart(string? journal)
    {
        Launch(journal, []);
        await Node.Process.WaitForExit(Eventually.Patience);
        return Node.Process.ExitCode;
    }

    /// <summary>Writes new keys one by one, and overwrites and deletes one of the previous round.</summary>
    public async Task Write(int count = 100, int size = 0)
    {
        using var client = new RawClient(Node.Url);
        var round = ++_rounds;
        for (var i = 0; i < count; i++)
            await Put(client, $"{round}-{i}", $"value {i}".PadRight(size, 'x'));
        await Put(client, $"{round - 1}-0", $"of round {round}");
        await Acknowledged(() => client.Delete($"{round - 1}-1"));
        _written.Remove($"{round - 1}-1");
    }

    /// <param name="other">A node that was restored from this one; null = this one.</param>
    public async Task AssertHoldsAll(Node? other = null) =>
        Assert.Equal(_written, await ReleasedFolder.Read((other ?? Node).Url));

    /// <summary>Call it once the process has ended.</summary>
    public void AssertSaid(string text) =>
        Assert.True(Output.Contains(text, StringComparison.Ordinal), $"the node has not said '{text}':\n{Output}");

    public void Dispose() => Node.Dispose();

    private static Task<Answer> Acknowledged(Func<Task<Answer>> write) =>
        Eventually.Holds(write, answer => answer.IsSuccess, "a write is acknowledged", Eventually.Patience);

    private async Task Put(RawClient client, string key, string value)
    {
        await Acknowledged(() => client.Put(key, value));
        _written[key] = value;
    }

    private void Launch(string? journal, string[] more)
    {
        Node.Journal = journal;
        Node.Launch(Node.Address, [.. Flushing, "--set", "kv.cluster.enabled=off", .. settings, .. more]);
    }
}
