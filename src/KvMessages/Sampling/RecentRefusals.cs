namespace KvMessages.Sampling;

/// <summary>
/// Decides whether a node is overloaded, from the requests that have recently timed out waiting for admission. Since
/// clients share the node equally, the one with the most refused work is the one that asks for the most.
/// </summary>
internal sealed class RecentRefusals
{
    public const int Seconds = 10;

    /// <summary>The refusals of one burst come together, and so fall into at most two seconds.</summary>
    private const int SecondsOfOverload = 3;

    /// <summary>
    /// An import keeps a dozen requests open, and pauses after a refusal, so it stays below this.
    /// The alert <c>KvRingOverloaded</c> has the same rate.
    /// </summary>
    private const int RequestsOfOverload = 5 * Seconds;

    private const int ClientsPerSecond = 32;

    /// <summary>Only those with a refusal, the oldest first.</summary>
    private readonly List<Second> _seconds = [];

    /// <param name="now">By a clock that never goes back.</param>
    public void Add(string client, long cost, TimeSpan now)
    {
        var number = (long)now.TotalSeconds;
        if (_seconds.Count == 0 || _seconds[^1].Number != number)
        {
            Forget(now);
            _seconds.Add(new Second(number));
        }

        _seconds[^1].Add(client, cost);
    }

    /// <returns>Null unless the node is overloaded.</returns>
    public RefusedWork? OverloadAt(TimeSpan now)
    {
        Forget(now);
        if (_seconds.Count < SecondsOfOverload)
            return null;
        var refused = RefusedWork.Sum(_seconds.ConvertAll(one => one.Work));
        return refused.Requests < RequestsOfOverload ? null : refused;
    }

    private void Forget(TimeSpan now) => _seconds.RemoveAll(one => one.Number <= (long)now.TotalSeconds - Seconds);

    private sealed class Second(long number)
    {
        private readonly SpaceSaving _clients = new(ClientsPerSecond);
        private long _requests;
        private long _cost;

        public long Number => number;

        public RefusedWork Work => new(_requests, _cost, _clients.ToRanking());

        public void Add(string client, long cost)
        {
            _requests++;
            _cost += cost;
            _clients.Add(new LoadName("", client), new LoadCounts { Writes = cost });
        }
    }
}
