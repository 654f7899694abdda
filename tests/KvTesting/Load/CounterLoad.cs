using System.Collections.Concurrent;
using System.Globalization;

namespace KvTesting.Load;

/// <summary>
/// Clients that increment one counter by read and conditional write. A value is the count and the id of the increment
/// that wrote it. Each increment knows its base, so the last value leads back through all that have applied.
/// </summary>
public sealed class CounterLoad : IAsyncDisposable
{
    public const string Key = "counter";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly ConcurrentDictionary<string, Increment> _increments = new();
    private readonly ConcurrentDictionary<(string Value, ulong Tag), bool> _shown = new();
    private readonly IReadOnlyList<RawClient> _nodes;
    private readonly Pace _pace;
    private readonly Task[] _clients;
    private int _acknowledged;
    private volatile bool _isStopping;

    /// <param name="nodes">The clients are spread over them.</param>
    public CounterLoad(IReadOnlyList<RawClient> nodes, int clients)
    {
        (_nodes, _pace) = (nodes, new Pace(clients));
        _clients = [.. Enumerable.Range(0, clients).Select(client => Task.Run(() => Run(client)))];
    }

    /// <summary>Returns when this many further increments are acknowledged.</summary>
    public async Task WaitForProgress(int increments)
    {
        var target = Volatile.Read(ref _acknowledged) + increments;
        await _pace.HurryDuring(Eventually.Holds(
            () => Task.FromResult(this),
            _ => Volatile.Read(ref _acknowledged) >= target || _clients.Any(client => client.IsFaulted),
            $"{target} increments", Limit));
        await Task.WhenAll(_clients.Where(client => client.IsFaulted));
    }

    /// <summary>Stops the clients, and checks every answer against the increments that have applied.</summary>
    /// <returns>The final count.</returns>
    public async Task<int> StopAndCheck()
    {
        await DisposeAsync();
        var last = await Eventually.Holds(() => _nodes[0].Get(Key), get => get.IsSuccess, "the last read", Limit);
        _shown[(last.Body, last.Version!.Value)] = true;
        var applied = new List<string>();
        for (var value = last.Body; value is not null; value = _increments[value].Base)
            applied.Add(value);
        applied.Reverse();

        Assert.Empty(Objections(applied));
        return applied.Count;
    }

    public async ValueTask DisposeAsync()
    {
        _isStopping = true;
        await Task.WhenAll(_clients);
    }

    /// <summary>How the writes have ended.</summary>
    public override string ToString() => string.Join(", ", _increments.Values
        .CountBy(one => $"{(int?)one.Answer.Status ?? 0:000}{(one.Answer.IsUnknown ? " unknown" : "")}")
        .OrderBy(group => group.Key, StringComparer.Ordinal)
        .Select(group => $"{group.Key}: {group.Value}"));

    private IEnumerable<string> Objections(List<string> applied)
    {
        var tags = _shown.Keys.ToLookup(shown => shown.Value, shown => shown.Tag);
        foreach (var lost in tags.Select(shown => shown.Key).Except(applied))
            yield return $"'{lost}' was acknowledged or read, and is lost: {_increments[lost]}";
        foreach (var value in applied.Where(value => _increments[value].IsRefused))
            yield return $"'{value}' was refused, and has applied: {_increments[value]}";
        foreach (var value in applied.Where(value => tags[value].Skip(1).Any()))
            yield return $"'{value}' has applied twice, with the tags {string.Join(", ", tags[value])}";
        foreach (var (earlier, later) in applied.Zip(applied.Skip(1)))
        {
            if (tags[later].Min() <= tags[earlier].Max())
                yield return $"the tag of '{later}' is not above that of '{earlier}'";
        }
    }

    private async Task Run(int client)
    {
        var node = _nodes[client % _nodes.Count];
        for (var serial = 1; !_isStopping; serial++)
        {
            var read = await Eventually.Holds(
                () => node.Get(Key), get => get.ReadOutcome == Outcome.Acknowledged || _isStopping,
                $"client {client} reads", Limit, everyMs: 100);
            if (read.ReadOutcome == Outcome.Acknowledged)
                await Write(node, read, $"{client}.{serial}");
            await _pace.Pause();
        }
    }

    private async Task Write(RawClient node, Answer read, string id)
    {
        var basis = read.IsSuccess ? read.Body : null;
        if (basis is not null)
            _shown[(basis, read.Version!.Value)] = true;
        var value = $"{int.Parse(basis?.Split(' ')[0] ?? "0", CultureInfo.InvariantCulture) + 1} {id}";

        var answer = await node.PutIf(basis is null ? "If-None-Match: *" : read.IfMatch, Key, value);

        Assert.True((int?)answer.Status is 201 or 412 or 503 or 504 or null, $"{answer}");
        _increments[value] = new Increment(basis, answer);
        if (!answer.IsSuccess)
            return;
        _shown[(value, answer.Version!.Value)] = true;
        Interlocked.Increment(ref _acknowledged);
    }

    /// <param name="Base">The value that it has read; null = none.</param>
    private sealed record Increment(string? Base, Answer Answer)
    {
        public bool IsRefused => !Answer.IsSuccess && !Answer.IsUnknown;
    }
}
