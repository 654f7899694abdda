namespace KvContract.Tests.Rows;

/// <summary>What the client gets to see of a fault.</summary>
internal static class Injection
{
    /// <param name="ofNode">Null unless the fault forwards the request.</param>
    public static async Task Run(Fault fault, Exchange exchange, Message? ofNode, Rings rings)
    {
        if (fault.Action is FaultAction.Cut or FaultAction.Stall)
            await exchange.AnswerHalf(ofNode!);
        switch (fault.Action)
        {
            case FaultAction.Answer:
                await exchange.Answer(MessageOf(fault.Answer!, exchange, rings.OwnName));
                break;
            case FaultAction.Stray:
                await exchange.Answer(await exchange.Forward(rings.Other.Urls[0]));
                break;
            case FaultAction.Hang or FaultAction.Stall:
                await exchange.Hang();
                break;
            case FaultAction.Reset:
                exchange.Reset();
                break;
            default:
                exchange.Note("closed");
                break;
        }
    }

    public static JsonObject ProblemOf(MadeUpAnswer answer, bool isRead)
    {
        var problem = new JsonObject
        {
            ["type"] = $"urn:akka-kv:problem:{answer.Problem}",
            ["title"] = answer.Problem,
            ["status"] = answer.Status,
            ["detail"] = "the proxy has made this up",
        };
        // Nodes give an outcome only for writes.
        if (!isRead && answer.Outcome is not null)
            problem["outcome"] = answer.Outcome;
        return problem;
    }

    /// <summary>An answer as a node of this ring would give it.</summary>
    public static Message OfNode(int status, JsonNode body, string ring)
    {
        var type = status < 400 ? "application/json" : "application/problem+json";
        return Message.Response(
            status, [("Content-Type", $"{type}; charset=utf-8"), ("Kv-Ring", ring)], body.ToJsonString());
    }

    /// <summary>Answers a streamed batch with a failure for each of these keys. The node runs the others.</summary>
    public static async Task<Message> FailSome(Exchange batch, Dictionary<string, MadeUpAnswer> failures)
    {
        var operations = Upstream.OperationsOf(batch.Request);
        var others = operations.Where(operation => !failures.ContainsKey(KeyOf(operation!)));
        var answer = await batch.Forward(
            batch.Request with { Body = JsonSerializer.Serialize(new { operations = others }) });
        var ofNode = Upstream.ResultsOf(answer).ToDictionary(KeyOf);
        var lines = operations.Select((operation, index) =>
        {
            var key = KeyOf(operation!);
            var result = ofNode.GetValueOrDefault(key) ?? ResultOf(failures[key], operation!);
            result["index"] = index;
            return $"{result.ToJsonString()}\n";
        });
        return answer with { Body = string.Concat(lines) };
    }

    private static Message MessageOf(MadeUpAnswer answer, Exchange exchange, string ring)
    {
        var message = answer switch
        {
            { Problem: null } => Message.Response(answer.Status, [("Content-Type", "text/html")], "<html>Hi</html>"),
            { IsPerOperation: true } => OfNode(200, ResultsOf(answer, exchange), ring),
            _ => OfNode(answer.Status, ProblemOf(answer, exchange.IsGet), ring),
        };
        var headers = message.Headers.ToList();
        if (answer.RetryAfter is { } seconds)
            headers.Add(("Retry-After", $"{seconds}"));
        if (answer.Location is { } location)
            headers.Add(("Location", location));
        return message with { Headers = headers };
    }

    private static JsonNode ResultsOf(MadeUpAnswer answer, Exchange batch) => JsonSerializer.SerializeToNode(new
    {
        results = Upstream.OperationsOf(batch.Request).Select(operation => ResultOf(answer, operation!)),
    })!;

    private static JsonObject ResultOf(MadeUpAnswer answer, JsonNode operation) => new()
    {
        ["key"] = KeyOf(operation),
        ["status"] = answer.Status,
        ["problem"] = ProblemOf(answer, isRead: (string?)operation["op"] == "get"),
    };

    private static string KeyOf(JsonNode operationOrResult) => (string)operationOrResult["key"]!;
}
