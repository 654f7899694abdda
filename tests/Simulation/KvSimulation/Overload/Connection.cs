using KvSimulation.Clients;

namespace KvSimulation.Overload;

/// <summary>How the clients of an overload run reach one node.</summary>
internal sealed class Connection(SimulationWorld world, Machine machine)
{
    public Machine Machine => machine;

    /// <summary>Clients run in the node's process, since none ends in an overload run.</summary>
    public Task Begin(Func<Task> client) => machine.Hardware.Process.Begin(client);

    public Task DelayAsync(TimeSpan time) => Task.Delay(time, machine.Hardware.TimeProvider);

    /// <param name="client">Null = the request bypasses admission.</param>
    public Task<Attempt> SendAsync(string? client, ApiRequest sent)
    {
        var (listener, request) = (machine.Listener, machine.Listener.Routes.Read(sent));
        var reply = client is null ? listener.BypassAsync(request) : listener.AskAsync(client, request);
        return RecordAsync(request, reply);
    }

    public Task<Attempt[]> SendBatchAsync(string client, ApiRequest sent)
    {
        var batch = machine.Listener.Routes.ReadBatch(client, sent);
        return Task.WhenAll(
            batch.Requests.Zip(machine.Listener.AskBatch(batch), (one, reply) => RecordAsync(one, new(reply))));
    }

    private async Task<Attempt> RecordAsync(ClientRequest request, ValueTask<ClientReply> reply)
    {
        using var memory = request.Memory;
        var start = world.Now;
        Key[] keys = request is TransactionRequest all ? [.. all.Operations.Select(one => one.Key)] : [request.Key];
        return new Attempt(keys, request is GetEntity, await reply, start, world.Now);
    }
}
