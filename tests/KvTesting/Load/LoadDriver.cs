namespace KvTesting.Load;

/// <summary>
/// Clients that write, read and delete through random nodes until they are told to stop. Each has keys of its own (so
/// that every key has one writer) and waits for each answer; every operation goes into the history.
/// </summary>
public sealed class LoadDriver : IAsyncDisposable
{
    /// <summary>How long a client waits that finds no node to talk to.</summary>
    private static readonly TimeSpan Retry = TimeSpan.FromMilliseconds(20);

    /// <summary>The most times that the wait doubles. Refused connections take time from the starting nodes.</summary>
    private const int Doublings = 3;

    private readonly History _history;
    private readonly RawClient[] _clients;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task[] _workers;
    private readonly (int Ack, int From)? _quorum;
    private readonly int _keysPerWorker;
    private readonly int _valueSize;
    private readonly string _prefix;
    private readonly Pace _pace;

    /// <param name="quorum">Null: the default of the nodes, a majority, is recorded as 2/3.</param>
    /// <param name="prefix">The prefix of its keys, which must not exist yet.</param>
    public LoadDriver(
        IEnumerable<Uri> nodes, History history, int workers = 8, (int Ack, int From)? quorum = null, int seed = 1,
        int keysPerWorker = 8, string prefix = "")
        : this([.. nodes.Select(node => new RawClient(node))], history, workers, quorum, seed, keysPerWorker, prefix)
    {
    }

    /// <param name="clients">One for each node. The load disposes them.</param>
    /// <param name="valueSize">Each value is repeated until it has this many characters; 0 = it is sent once.</param>
    public LoadDriver(
        RawClient[] clients, History history, int workers = 8, (int Ack, int From)? quorum = null, int seed = 1,
        int keysPerWorker = 8, string prefix = "", int valueSize = 0)
    {
        _valueSize = valueSize;
        _history = history;
        _quorum = quorum;
        _prefix = prefix;
        _keysPerWorker = keysPerWorker;
        _pace = new Pace(workers);
        _clients = clients;
        _workers = [.. Enumerable.Range(0, workers).Select(i => Task.Run(() => Work(i, new Random(seed * 1000 + i))))];
    }

    /// <summary>Each client pauses after every answer, even at its full <see cref="Pace"/>.</summary>
    public bool IsLight { get; init; }

    /// <inheritdoc cref="Pace.HurryDuring"/>
    public Task HurryDuring(Task work) => _pace.HurryDuring(work);

    /// <summary>Ends the load and waits for the operations in flight.</summary>
    public async Task Stop()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_workers);
    }

    /// <summary>Waits until the load has got this many more writes acknowledged.</summary>
    public async Task WaitForProgress(int writes, TimeSpan limit)
    {
        var target = _history.AcknowledgedWrites + writes;
        try
        {
            await HurryDuring(Eventually.Holds(
                () => _history.AcknowledgedWrites >= target, $"{writes} more acknowledged writes", limit));
        }
        catch (TimeoutException late)
        {
            var latest = string.Join('\n', _history.Operations.TakeLast(10));
            throw new TimeoutException($"{late.Message}; the latest operations:\n{latest}", late);
        }
    }

    /// <summary>Reads every key of the load through every node, into the history. The load must have stopped.</summary>
    public async Task ReadAll()
    {
        for (var worker = 0; worker < _workers.Length; worker++)
            for (var key = 0; key < _keysPerWorker; key++)
                for (var node = 0; node < _clients.Length; node++)
                    await Read(worker, KeyOf(worker, key), node);
    }

    public async ValueTask DisposeAsync()
    {
        await Stop();
        foreach (var client in _clients)
            client.Dispose();
        _stop.Dispose();
    }

    private string Query => _quorum is var (ack, from) ? $"ack={ack}&from={from}" : "";

    private string KeyOf(int worker, int key) => $"{_prefix}worker{worker}-key{key}";

    private string Stretched(string value) =>
        string.Join(' ', Enumerable.Repeat(value, 1 + (_valueSize / (value.Length + 1))));

    /// <summary>A body with a foreign byte stays as it is, and so matches no write.</summary>
    private string Unstretched(string body) =>
        body.Split(' ', 2)[0] is var value && Stretched(value) == body ? value : body;

    private async Task Work(int worker, Random chance)
    {
        var refusals = 0;
        for (var sequence = 0; !_stop.IsCancellationRequested; sequence++)
        {
            var key = KeyOf(worker, chance.Next(_keysPerWorker));
            var node = chance.Next(_clients.Length);
            var kind = chance.Next(10);
            var answer = kind switch
            {
                < 6 => await Write(worker, key, $"{key}-{sequence}", node),
                < 7 => await Write(worker, key, null, node),
                _ => await Read(worker, key, node),
            };
            refusals = answer.IsRefused ? refusals + 1 : 0;
            if (answer.IsRefused || IsLight)
                await Task.Delay(Retry * (1 << Math.Clamp(refusals - 1, 0, Doublings)));
            await _pace.Pause();
        }
    }

    private async Task<Answer> Write(int worker, string key, string? value, int node)
    {
        var start = Clock.Now;
        var answer = value is null
            ? await _clients[node].Delete(key, Query)
            : await _clients[node].Put(key, Stretched(value), Query);
        var kind = value is null ? OperationKind.Delete : OperationKind.Put;
        Record(worker, kind, key, value, answer.WriteOutcome, answer, node, start);
        return answer;
    }

    private async Task<Answer> Read(int worker, string key, int node)
    {
        var start = Clock.Now;
        var answer = await _clients[node].Get(key, Query);
        var value = answer.IsSuccess ? Unstretched(answer.Body) : null;
        Record(worker, OperationKind.Get, key, value, answer.ReadOutcome, answer, node, start);
        return answer;
    }

    private void Record(
        int worker, OperationKind kind, string key, string? value, Outcome outcome, Answer answer, int node,
        long start) => _history.Add(new Operation
        {
            Client = worker,
            Node = node,
            Kind = kind,
            Key = key,
            Value = value,
            Ack = _quorum?.Ack ?? 2,
            From = _quorum?.From ?? 3,
            Outcome = outcome,
            Start = start,
            End = Clock.Now,
            Version = answer.Version,
            Status = (int?)answer.Status,
        });
}
