using Akka.Actor;
using KvHttp.Load;
using KvNode.Hosting;

namespace KvSimulation.Overload;

/// <summary>Stands for a node's HTTP listener: the production admission, before the node's front.</summary>
internal sealed class Listener(SimulationWorld world, Machine machine)
{
    private readonly IActorRef _front = machine.Node!.Front;

    public Machine Machine => machine;

    public FairWindows Windows { get; } = new(
        HttpStartup.Configured(machine.Config.Of(machine.Hardware)) with
        {
            TimeProvider = machine.Hardware.TimeProvider,
            Hardware = () => HttpStartup.HardwareOf(machine.Node!.Replication, machine.Node.Commits),
        },
        onRefused: static (_, _) => { },
        CancellationToken.None);

    /// <summary>Clients run in the node's process, since none ends in an overload run.</summary>
    public Task Begin(Func<Task> client) => machine.Hardware.Process.Begin(client);

    public Task DelayAsync(TimeSpan time) => Task.Delay(time, machine.Hardware.TimeProvider);

    /// <param name="client">Null = the request bypasses admission.</param>
    public async Task<Attempt> SendAsync(string? client, ClientRequest request)
    {
        var start = world.Now;
        var reply = await (client is null
            ? AskAsync(request)
            : Windows.RunAsync(request, new Requester(client), AskAsync));
        return new Attempt(request, reply, start, world.Now);
    }

    private ValueTask<ClientReply> AskAsync(ClientRequest request) =>
        new(_front.Ask<ClientReply>(request, Timeout.InfiniteTimeSpan));
}
