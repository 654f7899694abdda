using System.Diagnostics;
using System.Text.Json.Nodes;
using KvTesting.Drivers;
using KvTesting.Proxy;
using Exchange = KvTesting.Proxy.Exchange;

namespace KvBench.Grid;

/// <summary>The calls of one cell, by a new client with its own proxy and link.</summary>
internal sealed class CellRun(Cell cell, DriverProcess caller, Uri node)
{
    /// <summary>Over three times what the narrow link needs for the largest cell.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(75);

    private static int _count;

    private readonly string _client = $"run{Interlocked.Increment(ref _count)}";
    private readonly NarrowLink? _link = cell.Link == Link.Narrow ? new(Cell.NarrowBytesPerSecond) : null;
    private int _requests;

    /// <summary>The keys that gets read. They must have been written.</summary>
    public static string StoredKey(int bytes, int index) => $"stored/{bytes}/{index}";

    public async Task<Outcome> Run(CancellationToken cancellation)
    {
        var traffic = new Traffic();
        using var proxy = new FaultProxy(traffic, node);
        await Do(new() { ["op"] = "open", ["url"] = proxy.Url });
        // A client's first call also asks for the ring, which is not measured.
        await Do(new() { ["op"] = "get", ["key"] = "absent" });
        traffic.Intercept(Carry);

        var clock = Stopwatch.StartNew();
        var calls = new List<Task<JsonNode>>();
        for (var index = 0; index < Cell.Calls; index++)
        {
            if (cell.Pace == Pace.Steady && Cell.SteadyInterval * index - clock.Elapsed is { Ticks: > 0 } early)
                await Task.Delay(early, cancellation);
            calls.Add(Ask(RequestOf(index)));
        }

        await await Task.WhenAny(Task.WhenAll(calls), Task.Delay(Limit - clock.Elapsed, cancellation));
        var outcome = new Outcome(calls.Count(call => !call.IsCompleted || !IsServed(call.Result)), clock.Elapsed);
        await Do(new() { ["op"] = "close" });
        return outcome;
    }

    private JsonObject RequestOf(int index) => cell.Call == Call.Put
        ? new() { ["op"] = "put", ["key"] = $"{_client}/{index}", ["bytes"] = cell.Bytes }
        : new() { ["op"] = "get", ["key"] = StoredKey(cell.Bytes, index) };

    /// <exception cref="InvalidOperationException">It is neither right nor an error of the client.</exception>
    private bool IsServed(JsonNode answer) => (string?)answer["outcome"] switch
    {
        "ok" when cell.Call == Call.Put || (int?)answer["value"] == cell.Bytes => true,
        "failed" => false,
        _ => throw new InvalidOperationException($"A call of '{cell.Name}' has ended with {answer.ToJsonString()}"),
    };

    private async Task Carry(Exchange exchange)
    {
        var oneWay = TimeSpan.FromMilliseconds(cell.RoundTripMs / 2);
        var isSlow = cell.Answers == Answers.Slowing && Interlocked.Increment(ref _requests) > Cell.Calls / 2;
        await (_link?.Upload(exchange) ?? Task.CompletedTask);
        await exchange.Delay(oneWay);
        var answer = await exchange.Forward();
        await exchange.Delay(isSlow ? oneWay + Cell.Slowdown : oneWay);
        await (_link?.Download(exchange, answer) ?? exchange.Answer(answer));
    }

    private Task<JsonNode> Ask(JsonObject request)
    {
        request["client"] = _client;
        return caller.Ask(request);
    }

    private async Task Do(JsonObject request)
    {
        var answer = await Ask(request);
        if ((string?)answer["outcome"] != "ok")
            throw new InvalidOperationException($"{request.ToJsonString()} has ended with {answer.ToJsonString()}");
    }
}
