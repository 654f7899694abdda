namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>What clients/contract/contract.json does not cover, since its rows have one fault each.</summary>
public sealed class WriteRetryTests
{
    [Fact]
    public async Task A_refused_repeat_says_nothing_of_the_first_attempt()
    {
        using var node = new ScriptedNode(Reply.Drop, Reply.Problem(401, "unauthorized", "not-applied"));
        using var kv = Clients.Of(node);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(
            () => kv.TryPutAsync("k", "v", KvCondition.Version(new(7))));
    }
}
