using KvMessages.Admin;
using KvNode.Admin.Pbm;
using KvNode.Admin.Top;
using KvNode.Lifecycle;
using KvNode.Requests;

namespace KvNode.Admin;

/// <summary>
/// Answers requests for reports on this node, the cluster, its load or a key. Read-only, and idle between requests.
/// </summary>
internal sealed class Reporter(NodeContext node, AdminSettings settings, Replication replication, NodeDescription self)
    : UntypedActor
{
    public const string Name = "reporter";

    private readonly SharedReport _full = new();
    private readonly SharedReport _brief = new();

    /// <summary>Askers share a running sample, so that open web pages cannot take all that a node allows.</summary>
    private Task<string>? _top;

    private RingSampling Sampling => new(node.Remoting, settings, replication, grace: TimeSpan.Zero);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case DescribeNode { SampleFor.Ticks: > 0 } sampled:
                StartSample(sampled.SampleFor);
                break;
            case DescribeNode { WantsSlow: true }:
                Sender.Tell(self.WithSlow(), Self);
                break;
            case DescribeTop:
                _top = _top is { IsCompleted: false } ? _top : TopAsync();
                _ = _top.PipeTo(Sender, Self);
                break;
            case DescribeSlow:
                _ = Sampling.CollectSlowAsync(SlowLog.Capacity, CancellationToken.None).PipeTo(Sender, Self);
                break;
            case DescribeNode describe:
                Sender.Tell(describe.IsBrief ? BriefReport.Of(self.Now(), replication.Ring) : self.Now(), Self);
                break;
            case DescribeCluster describe when FreshIn(FormOf(describe.IsBrief)) is { } fresh:
                Sender.Tell(fresh, Self);
                break;
            case DescribeCluster describe:
                Inquire(describe.IsBrief);
                break;
            case DescribeAnew describe:
                Inquire(describe.IsBrief);
                break;
            case InspectKey inspect:
                Context.ActorOf(Props.Create(() => new KeyInquiry(inspect.Key, Sender, settings, replication)));
                break;
            case ClusterReport report:
                Share(report, FormOf(isBrief: Sender.Equals(_brief.Inquiry)));
                break;
            case Terminated { ActorRef: var ended } when ended.Equals(_full.Inquiry) || ended.Equals(_brief.Inquiry):
                // The inquiry failed without a report; the next request starts a new one.
                FormOf(isBrief: ended.Equals(_brief.Inquiry)).EndInquiry();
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

    private SharedReport FormOf(bool isBrief) => isBrief ? _brief : _full;

    private ClusterReport? FreshIn(SharedReport form) =>
        form.Last?.Ring.Version == replication.Ring.Version.ToString("x16", null)
        && replication.Time.GetElapsedTime(form.LastAt) < settings.ShareReportFor ? form.Last : null;

    private void Inquire(bool isBrief)
    {
        var form = FormOf(isBrief);
        form.Askers.Add(Sender);
        form.Inquiry ??= Context.Watch(
            Context.ActorOf(Props.Create(() => new ClusterInquiry(node, settings, replication, isBrief))));
    }

    private void StartSample(TimeSpan duration)
    {
        var describe = new Func<NodeReport>(self.Now);
        Context.ActorOf(Props.Create(() => new LoadSampler(node, duration, Sender, describe)));
    }

    private async Task<string> TopAsync()
    {
        var answers = await Sampling.TakeAsync(TimeSpan.FromSeconds(DescribeTop.Seconds), CancellationToken.None);
        return TopTables.Json(TopReport.Of(DescribeTop.Seconds, TopReport.UsualLimit, answers));
    }

    private void Share(ClusterReport report, SharedReport form)
    {
        form.Last = report;
        form.LastAt = replication.Time.GetTimestamp();
        foreach (var asker in form.Askers)
            asker.Tell(report, Self);
        form.EndInquiry();
    }

    /// <summary>Like <see cref="DescribeCluster"/>, but never answered from the cache.</summary>
    internal sealed record DescribeAnew(bool IsBrief = false);

    /// <summary>The cluster report in one of its two forms.</summary>
    private sealed class SharedReport
    {
        /// <summary>The senders waiting for the report in progress.</summary>
        public List<IActorRef> Askers { get; } = [];

        /// <summary>The running <see cref="ClusterInquiry"/>, if any.</summary>
        public IActorRef? Inquiry { get; set; }

        public ClusterReport? Last { get; set; }

        public long LastAt { get; set; }

        public void EndInquiry()
        {
            Askers.Clear();
            Inquiry = null;
        }
    }
}
