using Akka.Event;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Remoting;

namespace KvNode.Membership;

/// <summary>
/// Finds the nodes that the contact addresses lead to, and asks them for their ring until one answers or the time is
/// up. A node that is itself still looking for a ring does not answer, and an answer counts only if the
/// <see cref="ReleaseGate"/> admits its sender.
/// </summary>
/// <param name="contacts">As <c>host:port</c>.</param>
/// <param name="hasJoined">
/// Tells whether the node at an address is in a ring that this node has already joined. Finding such a node ends the
/// inquiry.
/// </param>
internal sealed class RingInquiry(
    NodeContext node, string[] contacts, Func<string, bool> hasJoined, TimeSpan interval, TimeSpan limit,
    TaskCompletionSource<RingInquiry.Outcome> outcome) : UntypedActor, IWithTimers
{
    /// <summary>The search is repeated, because a load balancer may lead each new connection to another node.</summary>
    private static readonly TimeSpan SearchInterval = TimeSpan.FromMilliseconds(250);

    private readonly NodeFinder? _finder = RemotingStartup.FinderOf(node.System, node.Remoting.LongestDial);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly RingDigest _request = RequestOf(node);
    private readonly List<string> _nodes = [];
    private readonly SortedDictionary<string, string> _findings = new(StringComparer.Ordinal);
    private RingNews? _ringOfOne;

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>No ring has the version 0, so whoever gets this answers with its own.</summary>
    public static RingDigest RequestOf(NodeContext asker) => new(asker.Remoting.Address, 0);

    protected override void PreStart()
    {
        if (_finder is null)
            _nodes.AddRange(contacts);
        else
            Timers.StartPeriodicTimer("search", new Search(), TimeSpan.Zero, SearchInterval);
        Timers.StartPeriodicTimer("ask", _request, TimeSpan.Zero, interval);
        Timers.StartSingleTimer("end", new TimeUp(), limit);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Search:
                var self = Self;
                foreach (var contact in contacts)
                    _finder!.FindAsync(contact, result => self.Tell(result, ActorRefs.NoSender)).LogFailure(_log);
                break;
            case NodeFinder.Found found:
                Meet(found.Node);
                break;
            case NodeFinder.Missed missed:
                _findings[missed.Address] = missed.Reason;
                break;
            case RingDigest:
                _nodes.ForEach(Ask);
                break;
            case RingNews news when ReleaseGate.Knows(news.Protocol):
                Hear(news);
                break;
            case RingNews news:
                outcome.TrySetException(ReleaseGate.FailedStart(news.Node));
                Context.Stop(Self);
                break;
            case TimeUp:
                End(_ringOfOne);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private static bool IsRingOfOne(RingNews news)
    {
        try
        {
            return RingText.Read(news.State).Nodes.Length == 1;
        }
        catch (FormatException)
        {
            // The caller reads it too, and reports the fault.
            return false;
        }
    }

    private void Meet(string name)
    {
        if (name == node.Remoting.Address)
        {
            _findings[name] = "this node itself";
            return;
        }

        _findings[name] = "sent no ring: either that node has none yet, or the two nodes cannot connect by name";
        if (hasJoined(name))
            End(null);
        else if (!_nodes.Contains(name))
        {
            _nodes.Add(name);
            Ask(name);
        }
    }

    /// <summary>
    /// A node that answers with a ring of one may be a member that has lost its folder. So unless the contacts name
    /// that node itself, the other nodes behind them get one second to answer.
    /// </summary>
    private void Hear(RingNews news)
    {
        if (contacts.Contains(news.Node) || !IsRingOfOne(news))
        {
            End(news);
            return;
        }

        if (_ringOfOne is null)
            Timers.StartSingleTimer("end", new TimeUp(), 4 * SearchInterval);
        _ringOfOne = news;
    }

    private void Ask(string name) => node.Remoting.Resolve(name, RingGossiper.Name).Tell(_request, Self);

    private void End(RingNews? news)
    {
        outcome.TrySetResult(new Outcome(news, [.. _findings.Select(finding => $"{finding.Key}: {finding.Value}")]));
        Context.Stop(Self);
    }

    /// <param name="News">Null without an answer.</param>
    /// <param name="Findings">What was met at each address, for an error message.</param>
    internal sealed record Outcome(RingNews? News, string[] Findings);

    private sealed record Search;

    private sealed record TimeUp;
}
