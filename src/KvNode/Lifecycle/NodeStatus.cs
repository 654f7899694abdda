using System.Collections.Immutable;
using KvMessages.Admin;
using KvMessages.Client;

namespace KvNode.Lifecycle;

/// <summary>
/// How far the node is, what keeps it from serving, where clients find it, and what they ask. Safe to use from all
/// threads.
/// </summary>
/// <param name="startedAt">By its wall clock.</param>
internal sealed class NodeStatus(DateTimeOffset startedAt, ITraffic traffic)
{
    private const string Ready = "ready";
    private const string NotReady = "not-ready";
    private const string Stopping = "stopping";

    private volatile string _state = "starting";
    private volatile string? _url;
    private ImmutableSortedDictionary<string, Obstacle> _obstacles = ImmutableSortedDictionary<string, Obstacle>.Empty;

    public DateTimeOffset StartedAt => startedAt;

    public ITraffic Traffic => traffic;

    /// <summary><c>starting</c>, <c>ready</c>, <c>not-ready</c> or <c>stopping</c>.</summary>
    public string State => _state == Ready && Obstacles.Count > 0 ? NotReady : _state;

    /// <summary>As <c>http://host:port</c>; null without a listener.</summary>
    public string? Url => _url;

    public bool IsReady => State == Ready;

    public bool IsStopping => _state == Stopping;

    /// <summary>Of all that keeps the node from serving; null when nothing does.</summary>
    public string? Reason => Obstacles is { Count: > 0 } obstacles
        ? string.Join("; ", obstacles.Values.Select(obstacle => obstacle.Reason))
        : null;

    private ImmutableSortedDictionary<string, Obstacle> Obstacles => Volatile.Read(ref _obstacles);

    public void Serve(string? url)
    {
        _url = url;
        _state = Ready;
    }

    public void Stop() => _state = Stopping;

    /// <summary>While there is an obstacle, the node is not ready, and refuses what it stands for.</summary>
    /// <param name="subject">Whose it is: each has one at a time.</param>
    /// <param name="obstacle">Null = there is none any more.</param>
    public void Set(string subject, Obstacle? obstacle) => ImmutableInterlocked.Update(
        ref _obstacles,
        former => obstacle is null ? former.Remove(subject) : former.SetItem(subject, obstacle));

    /// <summary>Why this request must not be carried out now; null = it may.</summary>
    public string? WhyRefused(ClientRequest request)
    {
        var obstacles = Obstacles;
        if (obstacles.Count == 0)
            return null;
        var isWrite = request is PutEntity or DeleteEntity;
        return obstacles.Values.FirstOrDefault(obstacle => isWrite || !obstacle.OnlyWrites)?.Reason;
    }
}
