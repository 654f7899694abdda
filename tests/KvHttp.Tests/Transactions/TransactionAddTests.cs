using System.Text.Json.Nodes;
using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Transactions;

public sealed class TransactionAddTests : IAsyncLifetime
{
    private static readonly string Transfer = Batch.Of(
        "{'op':'add','key':'a','by':-7,'min':0}",
        "{'max':'9007199254740993','by':7,'ttl':'0.5s','key':'b','op':'add'}");

    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Fact]
    public async Task The_node_gets_the_amounts_and_bounds_and_a_time_to_live_in_place_of_an_expiry()
    {
        await _listener.TransactAsync(Transfer);

        TransactionOperation[] expected =
        [
            new(TransactionVerb.Add, Key.Of("a")) { By = -7, Bounds = new(0, null) },
            new(TransactionVerb.Add, Key.Of("b")) { By = 7, Bounds = new(null, (1L << 53) + 1), TimeToLive = 500 },
        ];
        Assert.Equal(expected, _listener.OnlyRequest<TransactionRequest>().Operations);
    }

    [Fact]
    public async Task Each_result_has_its_sum_and_a_version_only_if_that_sum_was_stored()
    {
        Entry?[] sums =
            [Entry.Put(Key.Of("a"), new(5), "3"u8.ToArray()), Entry.Put(Key.Of("b"), new(6), "7"u8.ToArray(), 900)];
        _listener.Front.Answer = _ => new Committed(sums, 2, 3) { Untagged = [0] };

        var response = await _listener.TransactAsync(Transfer);

        Assert.Equal(
            "{'results':[{'key':'a','status':200,'value':'Mw=='},"
            + "{'key':'b','status':200,'version':'0000000000000006','expiresAt':900,'value':'Nw=='}]}",
            response.Text.Replace('"', '\''));
    }

    [Theory]
    [InlineData("OutOfBounds", 0)]
    [InlineData("OutOfBounds", 1)]
    [InlineData("Overflow", 1)]
    [InlineData("NotANumber", 1)]
    public async Task A_refusal_is_that_of_a_batch_with_the_index_of_its_operation(string reason, int index)
    {
        var refusal = new NotAdded(Enum.Parse<AddRefusal>(reason), 2, 3) { Value = 4 };
        _listener.Front.Answer = request =>
            request is TransactionRequest ? new TransactionNotAdded(index, refusal) : refusal;
        var expected = (await _listener.PostAsync(Transfer)).Results()[index]["problem"]!;
        (expected["operation"], expected["detail"]) = (index, $"operations[{index}]: {expected["detail"]}");

        var response = await _listener.TransactAsync(Transfer);

        Assert.Equal(409, response.Status);
        Assert.True(JsonNode.DeepEquals(expected, JsonNode.Parse(response.Body)), response.Text);
        Assert.Equal(reason == "OutOfBounds" ? "4" : null, (string?)expected["counter"]);
    }

    [Fact]
    public async Task Each_add_counts_as_a_served_request_even_at_a_bound()
    {
        await _listener.TransactAsync(Transfer);
        _listener.Front.Answer = _ => new TransactionNotAdded(0, new(AddRefusal.OutOfBounds, 2, 3));
        await _listener.TransactAsync(Transfer);

        var metrics = (await _listener.SendAsync("GET", "/metrics")).Text;

        Assert.Contains("kv_requests_total{operation=\"add\",outcome=\"ok\"} 4\n", metrics);
    }
}
