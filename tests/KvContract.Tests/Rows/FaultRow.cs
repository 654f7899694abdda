namespace KvContract.Tests.Rows;

/// <summary>One call meets one fault.</summary>
internal sealed class FaultRow(Scene scene, Fault fault, FaultSpan span, Call call)
{
    private static readonly string[] Keys = ["$a", "$b", "$c"];

    /// <summary>A client's timer may fire a little early.</summary>
    private static readonly TimeSpan TimerError = TimeSpan.FromMilliseconds(100);

    private readonly Verdict _verdict = Contract.Current.Verdicts[fault.Verdict];
    private volatile Exchange? _struck;

    public static IEnumerable<Row> All =>
        from fault in Contract.Current.Faults
        from span in fault.Value.Spans ?? [FaultSpan.Request]
        from name in fault.Value.Calls ?? [.. Contract.Current.Calls.Keys]
        let call = Contract.Current.Calls[name]
        select new Row(
            $"{name} meets {fault.Key}{(span == FaultSpan.Node ? ", beside a healthy URL" : "")}",
            $"{fault.Value.Why} {Contract.Current.Verdicts[fault.Value.Verdict].Why}".Trim(),
            fault.Value.Client,
            scene => new FaultRow(scene, fault.Value, span, call).Check())
        { MustShare = call.MayShare };

    private async Task Check()
    {
        var request = await Prepare();
        var client = await Open();

        var answer = await client.Try(request);

        // A client with a short timeout may have given up before the proxy has got to the request.
        if (fault.Action != FaultAction.Refuse && span != FaultSpan.Ring && _struck is null)
            await Eventually.Holds(() => _struck is not null, $"the request for {answer.ToJsonString()}");
        await Eventually.Holds(() => !client.Traffic.All.Any(each => each.IsAtNode), "the node's last answer");
        await CheckApplications(client, answer);
        CheckAnswer(answer);
        CheckPause(client);
        if (scene.HasCompany && call.MayShare && client.Proxies.Count > 0)
            Company.MustHaveShared(client, scene.Prefix);
    }

    private string KeyOf(string name) => name.Replace("$", scene.Prefix, StringComparison.Ordinal);

    /// <summary>An update reads first, and the fault is meant for its write.</summary>
    private bool IsOfCall(Exchange exchange) =>
        exchange.Mentions(scene.Prefix) && (call.Kind == CallKind.Read || !exchange.IsGet);

    /// <returns>The request, with this row's keys.</returns>
    private async Task<JsonNode> Prepare()
    {
        var written = await scene.Store.BatchAsync(
            Contract.Current.Before.Select(entry => KvOperation.Put(KeyOf(entry.Key), entry.Value)));
        Assert.All(written, result => Assert.Null(result.Error));
        var version = written.Single(result => result.Key == KeyOf("$a")).Version;
        var json = call.Request.ToJsonString().Replace("$version", $"{version}", StringComparison.Ordinal);
        return JsonNode.Parse(KeyOf(json))!;
    }

    private async Task<Client> Open()
    {
        if (fault.Action == FaultAction.Refuse)
            return await scene.OpenWithDeadUrl(hasLiveUrl: span == FaultSpan.Node);
        var client = await scene.Open(urls: span == FaultSpan.Node ? 2 : 1);
        if (!fault.IsFirstRequest && span != FaultSpan.Ring)
            await client.Do(new { op = "get", key = "warm-up" });
        if (span == FaultSpan.Request && scene.HasCompany && call.MayShare && _verdict.IsRefusal)
            RefuseUntilAlone(client.Traffic);
        else if (span == FaultSpan.Request)
            client.Traffic.InterceptOnce(IsOfCall, Strike);
        else if (span == FaultSpan.Node)
            client.Traffic.InterceptNode(IsOfCall, Strike);
        else
            client.Traffic.Intercept(Strike);
        return client;
    }

    /// <summary>The refusal of a shared request may be meant for another call, so the client asks once more.</summary>
    private void RefuseUntilAlone(Traffic traffic) => traffic.Intercept(exchange =>
    {
        if (!IsOfCall(exchange))
            return exchange.Pass();
        if (!exchange.IsBatch)
            traffic.Heal();
        return Strike(exchange);
    });

    private async Task Strike(Exchange exchange)
    {
        var ofNode = fault.Forwards ? await exchange.Forward() : null;
        if (IsOfCall(exchange))
            _struck ??= exchange;
        await Injection.Run(fault, exchange, ofNode, scene.Rings);
    }

    private async Task CheckApplications(Client client, JsonNode answer)
    {
        var expected = _verdict.For(call.Kind).Applied;
        var applied = client.Traffic.All.Count(exchange => exchange.Wrote(scene.Prefix));
        var required = Keys.Select(key => expected > 0 && call.After!.TryGetValue(key, out var after)
            ? after
            : Contract.Current.Before.GetValueOrDefault(key)).ToList();
        var read = await scene.Store.BatchAsync(Keys.Select(key => KvOperation.Get(KeyOf(key))));
        Assert.All(read, result => Assert.Null(result.Error));
        var stored = read.Select(result => result.Entry?.AsText()).ToList();
        Assert.True(
            applied == expected && stored.SequenceEqual(required),
            $"applications: {applied}, but must be {expected}. The keys hold {JsonSerializer.Serialize(stored)}, and "
            + $"must hold {JsonSerializer.Serialize(required)}. The answer was {answer.ToJsonString()}");
    }

    private void CheckAnswer(JsonNode answer)
    {
        if ((string?)call.Request["op"] != "batch")
        {
            CheckAnswer(answer, call.Kind, call.Value);
            return;
        }

        var operations = call.Request["operations"]!.AsArray();
        var results = answer["value"] as JsonArray ?? [];
        Assert.True(results.Count == operations.Count, $"not every operation has a result: {answer.ToJsonString()}");
        foreach (var (operation, result, value) in operations.Zip(results, call.Value!.AsArray()))
            CheckAnswer(result!, (string?)operation!["op"] == "get" ? CallKind.Read : call.Kind, value);
    }

    private void CheckAnswer(JsonNode answer, CallKind kind, JsonNode? value)
    {
        var outcomes = _verdict.For(kind).Outcomes;
        Assert.True(
            outcomes.Contains((string?)answer["outcome"]),
            $"the outcome must be {string.Join(" or ", outcomes)}: {answer.ToJsonString()}");
        Assert.True(
            !Client.IsOk(answer) || JsonNode.DeepEquals(answer["value"], value),
            $"the value must be {value?.ToJsonString() ?? "null"}: {answer.ToJsonString()}");
    }

    private void CheckPause(Client client)
    {
        if (fault.Answer?.RetryAfter is not { } seconds || _struck is not { } struck)
            return;
        foreach (var next in client.Traffic.All.Where(each => each != struck && each.Proxy == struck.Proxy))
        {
            var pause = Stopwatch.GetElapsedTime(struck.ArrivedAt, next.ArrivedAt);
            Assert.True(
                !IsOfCall(next) || pause + TimerError >= TimeSpan.FromSeconds(seconds),
                $"the node was asked again after {pause.TotalMilliseconds:0} ms, despite Retry-After: {seconds}");
        }
    }
}
