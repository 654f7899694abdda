using System.Text.Json.Nodes;

namespace Akka.Kv.Client.Tests.Scripted;

public sealed class BatchRetryTests
{
    private static readonly KvOperation[] Mixed =
    [
        KvOperation.Put("put", "v"), KvOperation.Delete("delete"), KvOperation.Get("get"),
        KvOperation.Put("won", "v", condition: KvCondition.Version(new(1))),
        KvOperation.Put("rejected", "v", condition: KvCondition.Version(new(1))), KvOperation.Increment("add"),
    ];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Without_an_outcome_only_reads_and_writes_that_expect_a_version_are_repeated(bool isAnswered)
    {
        using var node = new ScriptedNode(request => request.Index > 0
            ? Results(request, key => key switch { "get" => 404, "won" => 201, _ => 412 })
            : isAnswered ? Results(request, _ => 504) : Reply.Drop);
        using var kv = Clients.Of(node);

        var results = await kv.BatchAsync(Mixed);

        Assert.Equal(["get", "won", "rejected"], KeysOf(node.Requests[1]));
        Assert.Equal(
            [
                KvOutcome.Unknown, KvOutcome.Unknown, KvOutcome.NotFound, KvOutcome.Succeeded, KvOutcome.Unknown,
                KvOutcome.Unknown,
            ],
            results.Select(result => result.Outcome));
        Assert.IsType<KvOutcomeUnknownException>(results[0].Error);
    }

    [Fact]
    public async Task Only_the_operations_that_did_not_start_are_sent_again()
    {
        using var node = new ScriptedNode(
            request => Results(request, key => key == "b" && request.Index == 0 ? 503 : 201));
        using var kv = Clients.Of(node);

        var results = await kv.BatchAsync([KvOperation.Put("a", "v"), KvOperation.Put("b", "v")]);

        Assert.All(results, result => Assert.Equal(KvOutcome.Succeeded, result.Outcome));
        Assert.Equal(["b"], KeysOf(node.Requests[1]));
    }

    [Fact]
    public async Task A_request_that_a_busy_node_refuses_outlasts_its_timeout_while_others_are_served()
    {
        var time = new SkippingClock(timer => timer.State is Task) { HasRealTimeouts = true };
        var refusals = 0;
        using SemaphoreSlim firstTurn = new(1), secondTurn = new(0);
        // The two requests take turns. The first is served a key at a time, and the second refused 30 times.
        using var node = new ScriptedNode(request =>
        {
            var head = KeysOf(request).First();
            var (own, other) = head == "256" ? (secondTurn, firstTurn) : (firstTurn, secondTurn);
            var isOver = !own.Wait(Clients.Patience) || (head == "256" ? ++refusals : refusals) > 30;
            other.Release();
            return Results(request, key => isOver || (key == head && key != "256") ? 201 : 503);
        });
        var options = Clients.OptionsFor(node);
        options.TimeProvider = time;
        using var kv = new KvClient(options);

        var results = await kv.BatchAsync(Enumerable.Range(0, 257).Select(i => KvOperation.Put($"{i}", "v")));

        Assert.All(results, result => Assert.Equal(KvOutcome.Succeeded, result.Outcome));
        Assert.True(time.GetUtcNow() - time.Start > options.Timeout);
    }

    [Fact]
    public async Task A_refusal_fails_the_rest_without_sending_it()
    {
        using var node = new ScriptedNode(Reply.Problem(401, "unauthorized"));
        using var kv = Clients.Of(node);

        var results = await kv.BatchAsync(Enumerable.Range(0, 10_000).Select(i => KvOperation.Delete($"{i}")));

        Assert.Equal(10_000, results.Count(each => each is { Outcome: KvOutcome.Failed, Error: KvRefusedException }));
        Assert.InRange(node.Requests.Count, 1, 4);
    }

    private static IEnumerable<string> KeysOf(Received request) =>
        JsonNode.Parse(request.Body)!["operations"]!.AsArray().Select(operation => (string)operation!["key"]!);

    private static Reply Results(Received request, Func<string, int> statusOf)
    {
        var results = KeysOf(request).Select(key =>
        {
            var status = statusOf(key);
            var problem = status < 400 ? "null" : Reply.ProblemJson(status, "x", status == 504 ? "unknown" : null);
            return $$"""{"key":"{{key}}","status":{{status}},"problem":{{problem}}}""";
        });
        return Reply.Of(200, $$"""{"results":[{{string.Join(',', results)}}]}""");
    }
}
