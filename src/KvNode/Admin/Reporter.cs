using KvMessages.Admin;
using KvNode.Admin.Top;
using KvNode.Lifecycle;
using KvNode.Requests;

namespace KvNode.Admin;

/// <summary>
/// Answers requests for reports on this node, the cluster or a key. Read-only, and idle between requests.
/// </summary>
internal sealed class Reporter(NodeContext node, AdminSettings settings, Replication replication, NodeDescription self)
    : UntypedActor
{
    public const string Name = "reporter";

    /// <summary>The senders waiting for the cluster report in progress.</summary>
    private readonly List<IActorRef> _askers = [];

    /// <summary>The running <see cref="ClusterInquiry"/>, if any.</summary>
    private IActorRef? _inquiry;

    private ClusterReport? _last;
    private long _lastAt;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case DescribeNode { SampleFor.Ticks: > 0 } sampled:
                StartSample(sampled.SampleFor);
                break;
            case DescribeNode:
                Sender.Tell(self.Now(), Self);
                break;
            case DescribeCluster when IsLastFresh:
                Sender.Tell(_last, Self);
                break;
            case DescribeCluster or DescribeAnew:
                _askers.Add(Sender);
                _inquiry ??= Context.Watch(
                    Context.ActorOf(Props.Create(() => new ClusterInquiry(node.Remoting, settings, replication))));
                break;
            case InspectKey inspect:
                Context.ActorOf(Props.Create(() => new KeyInquiry(inspect.Key, Sender, settings, replication)));
                break;
            case ClusterReport report:
                Share(report);
                break;
            case Terminated terminated when terminated.ActorRef.Equals(_inquiry):
                // The inquiry failed without a report; the next request starts a new one.
                _askers.Clear();
                _inquiry = null;
                break;
            case Terminated:
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    /// <summary>Stops a failed inquiry, since a restart would lose the replies it has collected.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => Akka.Actor.SupervisorStrategy.StoppingStrategy;

    private bool IsLastFresh => _last?.Ring.Version == replication.Ring.Version.ToString("x16", null)
        && replication.Time.GetElapsedTime(_lastAt) < settings.ShareReportFor;

    private void StartSample(TimeSpan duration)
    {
        var describe = new Func<NodeReport>(self.Now);
        Context.ActorOf(Props.Create(() => new LoadSampler(node, duration, Sender, describe)));
    }

    private void Share(ClusterReport report)
    {
        (_last, _lastAt) = (report, replication.Time.GetTimestamp());
        foreach (var asker in _askers)
            asker.Tell(report, Self);
        _askers.Clear();
        _inquiry = null;
    }

    /// <summary>Like <see cref="DescribeCluster"/>, but never answered from the cache.</summary>
    internal sealed record DescribeAnew;
}
