using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Ring;

/// <summary>The network between a command and a ring, which delays, refuses and loses requests and answers.</summary>
internal sealed class RingLink(ModelRing ring, Life life, Trace trace) : HttpMessageHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token)
    {
        // The client takes a body that is read into a MemoryStream for one that was not sent.
        using var body = new MemoryStream();
        await using var connection = new BufferedStream(body);
        await (request.Content?.CopyToAsync(connection, token) ?? Task.CompletedTask);
        await connection.FlushAsync(token);

        var answer = new TaskCompletionSource<HttpResponseMessage>();
        if (!life.IsOver)
            trace.Watch(CarryAsync(request, body.ToArray(), answer));
        return await answer.Task.WaitAsync(token);
    }

    private async Task CarryAsync(
        HttpRequestMessage request, byte[] body, TaskCompletionSource<HttpResponseMessage> answer)
    {
        var call = $"{request.Method} {request.RequestUri}";
        var dice = life.Dice.For(call);
        var fate = ring.Conditions.FateOf(dice);
        if (fate != Fate.Served)
            life.Note($"{call}: {fate}");
        if (fate == Fate.Late)
            life.Scheduler.After(dice.Seconds(0, 1), () => Deliver(null));

        await life.Scheduler.DelayAsync(fate == Fate.Late ? dice.Seconds(1, 8) : ring.Conditions.Lag(dice));
        life.Risk(dice, writes: request.Headers.Contains("Kv-Not-After"));
        var response = fate == Fate.Refused
            ? Answers.Failure(503, "unavailable")
            : await new RingRequest(ring, request, life, dice, trace).ServeAsync(body);
        response.Headers.Date = life.GetUtcNow();
        response.Headers.Add("Kv-Ring", ring.Name);
        response.Headers.Add("Kv-Time", $"{life.GetUtcNow().ToUnixTimeMilliseconds()}");

        await life.Scheduler.DelayAsync(ring.Conditions.Lag(dice));
        ring.Meanwhile();
        Deliver(fate is Fate.Served or Fate.Refused ? response : null);

        void Deliver(HttpResponseMessage? arrived)
        {
            if (!life.IsOver && arrived is null)
                answer.TrySetException(new HttpRequestException("The connection was reset."));
            else if (!life.IsOver)
                answer.TrySetResult(arrived!);
        }
    }
}
