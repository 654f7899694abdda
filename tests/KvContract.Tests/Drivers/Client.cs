namespace KvContract.Tests.Drivers;

/// <summary>A client in a driver, and the proxies that are its URLs.</summary>
internal sealed class Client(DriverProcess driver, string name, Traffic traffic, IReadOnlyList<FaultProxy> proxies)
{
    public string Name => name;

    public Traffic Traffic => traffic;

    public IReadOnlyList<FaultProxy> Proxies => proxies;

    /// <summary>Each call of <see cref="Try"/> begins in <see cref="Company"/>.</summary>
    public bool HasCompany { get; init; }

    /// <summary>So far, in their order.</summary>
    public IReadOnlyList<JsonNode> Events => [.. driver.EventsOf(name)];

    public bool HasLostLock => Events.Any(message => (string?)message["event"] == "lost");

    public static bool IsOk(JsonNode answer) => (string?)answer["outcome"] == "ok";

    /// <param name="parts">Objects whose fields make up the request. A later field replaces an earlier one.</param>
    /// <returns>The answer, whatever its outcome.</returns>
    public async Task<JsonNode> Try(params object?[] parts)
    {
        var request = RequestOf(parts);
        var answers = await Task.WhenAll(Ask([.. HasCompany ? Company.For([request]) : [], request]));
        return answers[^1];
    }

    /// <summary>Begins the calls at once, in their order.</summary>
    /// <returns>Their answers.</returns>
    public Task<JsonNode>[] Begin(params object[] calls) => Ask([.. calls.Select(call => RequestOf(call))]);

    /// <summary>Like <see cref="Begin"/>, just after the calls of their <see cref="Company"/>.</summary>
    public Task<JsonNode>[] BeginInCompany(params object[] calls)
    {
        List<JsonObject> requests = [.. calls.Select(call => RequestOf(call))];
        return Ask([.. Company.For(requests), .. requests])[^calls.Length..];
    }

    /// <summary>Ends when the driver has begun all earlier calls.</summary>
    public Task CatchUp() => Do(new { op = "cancel", signal = "unused" });

    /// <summary>Like <see cref="Try"/>, but the call must succeed.</summary>
    /// <returns>The answer's value.</returns>
    public async Task<string?> Do(params object?[] parts)
    {
        var answer = await Try(parts);
        if (!IsOk(answer))
            Assert.Fail($"{JsonSerializer.Serialize(parts[0])} has failed: {answer.ToJsonString()}");
        return (string?)answer["value"];
    }

    /// <summary>Like <see cref="Do"/>, for a client whose short timeouts a slow machine may exceed.</summary>
    public async Task<string?> Insist(params object?[] parts) => (string?)(await Eventually.Holds(
        () => Try(parts), IsOk, $"the success of {JsonSerializer.Serialize(parts[0])}", Eventually.Patience,
        everyMs: 100))["value"];

    private static JsonObject RequestOf(params object?[] parts)
    {
        var request = new JsonObject();
        foreach (var part in parts.OfType<object>())
        {
            foreach (var (field, value) in JsonSerializer.SerializeToNode(part)!.AsObject())
                request[field] = value?.DeepClone();
        }

        return request;
    }

    private Task<JsonNode>[] Ask(JsonObject[] requests)
    {
        foreach (var request in requests)
            request["client"] = name;
        return requests is [var only] ? [driver.Ask(only)] : driver.AskAtOnce(requests);
    }
}
