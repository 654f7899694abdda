using System.Threading.Channels;
using Akka.Cluster;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>Streams the cluster's current state as events, then each change.</summary>
internal sealed class ClusterTail : ReceiveActor
{
    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly ChannelWriter<Answer> _news;

    public ClusterTail(ChannelWriter<Answer> news)
    {
        _news = news;
        Receive<ClusterEvent.IClusterDomainEvent>(happened =>
        {
            if (ClusterText.News(happened) is { } text)
                news.TryWrite(new Answer(text));
        });
    }

    /// <param name="news">Receives a line per event. Fails when the node loses its membership.</param>
    public static Props Props(ChannelWriter<Answer> news) => Akka.Actor.Props.Create<ClusterTail>(news);

    protected override void PreStart() => _cluster.Subscribe(
        Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents,
        typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent), typeof(ClusterEvent.LeaderChanged));

    protected override void PostStop()
    {
        _cluster.Unsubscribe(Self);
        _news.TryComplete(new CommandFailedException("this node is no longer a member of the cluster"));
    }
}
