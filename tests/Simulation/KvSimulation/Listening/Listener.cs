using Akka.Actor;
using KvHttp.Load;
using KvHttp.Settings;
using KvNode;
using KvNode.Hosting;
using KvNode.Settings;

namespace KvSimulation.Listening;

/// <summary>Stands for the HTTP listener of one process: the production admission, before the node's front.</summary>
internal sealed class Listener
{
    private readonly IActorRef _front;
    private readonly HttpSettings _settings;
    private readonly RequestContexts _contexts;

    public Listener(NodeHost node, NodeSettings settings)
    {
        _front = node.Front;
        _settings = HttpStartup.InRing(HttpStartup.Configured(settings), node.Replication, node.Commits);
        _contexts = new RequestContexts(_settings);
        Admission = new Admission(_settings, node.ClientMemory, static (_, _) => { }, CancellationToken.None);
    }

    public Admission Admission { get; }

    /// <summary>Runs a request for one key, or a transaction.</summary>
    public ValueTask<ClientReply> AskAsync(string client, ClientRequest request) =>
        Admission.Windows.RunAsync(request, new Requester(client), BypassAsync);

    /// <param name="requests">They have different keys, and the same timeout.</param>
    public Task<ClientReply>[] AskBatch(string client, IReadOnlyList<ClientRequest> requests) =>
        new AdmittedBatch(_settings, Admission, _front, requests).Begin(_contexts.Of(client));

    /// <summary>Asks the front without admission.</summary>
    public ValueTask<ClientReply> BypassAsync(ClientRequest request) =>
        new(_front.Ask<ClientReply>(request, Timeout.InfiniteTimeSpan));
}
