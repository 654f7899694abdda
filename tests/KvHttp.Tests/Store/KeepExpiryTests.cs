using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Store;

public sealed class KeepExpiryTests
{
    private const string Put = "'op':'put','key':'k','value':''";

    [Theory]
    [InlineData("1", "true", true)]
    [InlineData("0", "false", false)]
    public async Task The_coordinator_gets_the_flag_and_the_client_the_expiry(string query, string json, bool keeps)
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => new Written(new(1), 2, 3) { ExpiresAt = 77 };

        var single = await listener.SendAsync("PUT", $"/v0/entity?id=k&ttl=5ms&keepExpiry={query}", "v", "If-Match: *");
        var batch = await listener.PostAsync(Batch.Of($"{{{Put},'ttl':'5ms','keepExpiry':{json},'ifMatch':'*'}}"));

        Assert.Equal(("77", 77), (single["Kv-Expires-At"], (int)batch.Results()[0]["expiresAt"]!));
        Assert.All(
            listener.Front.Requests.Cast<PutEntity>(),
            put => Assert.Equal((keeps, 5L), (put.KeepsExpiry, put.TimeToLive)));
    }

    [Theory]
    [InlineData("PUT", "entity?id=k&keepExpiry=1", "Accept: */*")]
    [InlineData("PUT", "entity?id=k&keepExpiry=yes", "If-Match: *")]
    [InlineData("PUT", "entity?id=k&keepExpiry=1&keepExpiry=0", "If-Match: *")]
    [InlineData("DELETE", "entity?id=k&keepExpiry=1", "If-Match: *")]
    [InlineData("GET", "entity?id=k&keepExpiry=1", "If-Match: *")]
    [InlineData("POST", "batch?keepExpiry=1", Batch.Json)]
    public async Task A_misplaced_or_malformed_parameter_is_refused(string method, string target, string header)
    {
        await using var listener = await Listener.StartAsync();

        var answer = await listener.SendAsync(method, "/v0/" + target, "", header);

        Assert.Equal((400, "keepExpiry"), (answer.Status, answer.Problem().GetProperty("parameter").GetString()));
        Assert.Empty(listener.Front.Requests);
    }

    [Theory]
    [InlineData(Put + ",'keepExpiry':true")]
    [InlineData(Put + ",'keepExpiry':1,'ifMatch':'*'")]
    [InlineData("'op':'get','key':'k','keepExpiry':true,'ifMatch':'*'")]
    [InlineData("'op':'delete','key':'k','keepExpiry':true,'ifMatch':'*'")]
    public async Task A_misplaced_or_malformed_member_is_refused(string members)
    {
        await using var listener = await Listener.StartAsync();

        var answer = await listener.PostAsync(Batch.Of($"{{{members}}}"));

        Assert.Equal((400, "keepExpiry"), (answer.Status, answer.Problem().GetProperty("member").GetString()));
    }
}
