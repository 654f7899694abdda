using Akka.Actor;
using KvMessages.Admin;
using KvNode.Lifecycle;
using KvNode.Requests;
using KvNode.Settings;

namespace KvNode.Admin;

/// <summary>
/// Tells what a node knows of itself, of the cluster and of a key, to whoever looks into it. Changes nothing, and has
/// nothing to do until it is asked.
/// </summary>
internal sealed class Reporter(NodeContext node, AdminSettings settings, Replication shared, NodeDescription self)
    : UntypedActor
{
    public const string Name = "reporter";

    /// <summary>Who waits for the report on the cluster that is being made.</summary>
    private readonly List<IActorRef> _askers = [];

    /// <summary>Who makes it.</summary>
    private IActorRef? _inquiry;

    private ClusterReport? _last;
    private long _lastAt;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case DescribeNode:
                Sender.Tell(self.Now(), Self);
                break;
            case DescribeCluster when _last is not null && Age < settings.ShareReportFor:
                Sender.Tell(_last, Self);
                break;
            case DescribeCluster:
                _askers.Add(Sender);
                _inquiry ??= Context.Watch(
                    Context.ActorOf(Props.Create(() => new ClusterInquiry(node.Remoting, settings, shared))));
                break;
            case InspectKey inspect:
                Context.ActorOf(Props.Create(() => new KeyInquiry(inspect.Key, Sender, settings, shared)));
                break;
            case ClusterReport report:
                Share(report);
                break;
            case Terminated terminated when terminated.ActorRef.Equals(_inquiry):
                // It has failed, and told nothing: the next who asks gets another one.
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

    /// <summary>An inquiry that fails has lost what it was told.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => Akka.Actor.SupervisorStrategy.StoppingStrategy;

    private TimeSpan Age => shared.Time.GetElapsedTime(_lastAt);

    private void Share(ClusterReport report)
    {
        (_last, _lastAt) = (report, shared.Time.GetTimestamp());
        foreach (var asker in _askers)
            asker.Tell(report, Self);
        _askers.Clear();
        _inquiry = null;
    }
}
