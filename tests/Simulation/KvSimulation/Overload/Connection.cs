namespace KvSimulation.Overload;

/// <summary>How the clients of an overload run reach one node.</summary>
internal sealed class Connection(SimulationWorld world, Machine machine)
{
    public Machine Machine => machine;

    /// <summary>Clients run in the node's process, since none ends in an overload run.</summary>
    public Task Begin(Func<Task> client) => machine.Hardware.Process.Begin(client);

    public Task DelayAsync(TimeSpan time) => Task.Delay(time, machine.Hardware.TimeProvider);

    /// <param name="client">Null = the request bypasses admission.</param>
    public Task<Attempt> SendAsync(string? client, ClientRequest request) => RecordAsync(
        request, client is null ? machine.Listener.BypassAsync(request) : machine.Listener.AskAsync(client, request));

    public Task<Attempt[]> SendBatchAsync(string client, IReadOnlyList<ClientRequest> requests) => Task.WhenAll(
        requests.Zip(machine.Listener.AskBatch(client, requests), (one, reply) => RecordAsync(one, new(reply))));

    private async Task<Attempt> RecordAsync(ClientRequest request, ValueTask<ClientReply> reply)
    {
        var start = world.Now;
        return new Attempt(request, await reply, start, world.Now);
    }
}
