namespace KvContract.Tests.Rows;

/// <summary>A shared request that waits at the proxy, so that a row can answer it step by step.</summary>
internal sealed class HeldBatch : IDisposable
{
    private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Exchange Exchange { get; private set; } = null!;

    /// <summary>Those of the driver, in the order of the calls.</summary>
    public Task<JsonNode>[] Answers { get; private set; } = [];

    /// <summary>Begins the calls in company, and holds their request. All other requests pass.</summary>
    /// <exception cref="NoCompanyException">They are not all in one request.</exception>
    public static async Task<HeldBatch> Of(Client client, params KeyCall[] calls)
    {
        var held = new HeldBatch();
        var arrived = new TaskCompletionSource<Exchange>(TaskCreationOptions.RunContinuationsAsynchronously);
        client.Traffic.Intercept(exchange =>
            calls.Any(call => exchange.Mentions(call.Key)) && arrived.TrySetResult(exchange)
                ? held._released.Task
                : exchange.Pass());
        held.Answers = client.BeginInCompany(calls);
        held.Exchange = await arrived.Task.WaitAsync(Eventually.Patience);
        if (held.Exchange.IsBatch && calls.All(call => held.Exchange.Mentions(call.Key)))
            return held;
        held.Dispose();
        throw new NoCompanyException("the calls did not share one request");
    }

    /// <summary>Lets the node run the batch, and sends the client the head of the answer.</summary>
    /// <returns>The lines of the answer, which the client has not got.</returns>
    public async Task<string[]> Run()
    {
        var answer = await Exchange.Forward();
        Assert.True(answer.IsJsonLines, "the request does not ask for its results as they end");
        await Exchange.BeginChunks(answer);
        return [.. answer.Body.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => $"{line}\n")];
    }

    public Task Send(IEnumerable<string> lines) => Exchange.SendLine(string.Concat(lines));

    /// <summary>Closes the connection, unless it has carried a whole answer.</summary>
    public void Dispose() => _released.TrySetResult();
}
