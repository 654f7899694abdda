namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// Probes the other nodes at once when one has fallen silent. Its whole zone may be gone, and a call that found that
/// out node by node would use up its deadline.
/// </summary>
internal sealed class RollCall(Ring ring)
{
    private readonly Lock _gate = new();
    private TimeSpan _beganAt = TimeSpan.MinValue;
    private volatile Task _firstAnswer = Task.CompletedTask;

    /// <summary>Ends when there is a node to choose, or no point in waiting for one.</summary>
    public Task FirstAnswer => _firstAnswer;

    /// <param name="sentAt">When the unanswered request was sent. One roll call since then is enough.</param>
    /// <param name="timeout">The limit for <see cref="FirstAnswer"/>.</param>
    public void Begin(TimeSpan sentAt, TimeSpan timeout)
    {
        lock (_gate)
        {
            var others = ring.Pool.Nodes.Where(node => node.Health == NodeHealth.Good).ToList();
            if (_beganAt > sentAt || others.Count < 2)
                return;
            _beganAt = ring.Clock.Now;
            _firstAnswer = AskAllAsync(others, timeout);
        }
    }

    private async Task AskAllAsync(List<Node> nodes, TimeSpan timeout)
    {
        var answered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task first = Task.WhenAny(answered.Task, Task.WhenAll(nodes.Select(node => AskAsync(node, answered))));
        // Without an answer in time, calls take their chance.
        await first.WaitAsync(timeout, ring.Clock.Provider).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task AskAsync(Node node, TaskCompletionSource answered)
    {
        node.IsSuspect = true;
        try
        {
            var (_, failure) = await ring.Sender
                .SendAsync(node, Request.Probe, _ => true, ring.Timeouts.Attempt, ring.Closed).ConfigureAwait(false);
            // Any status will do: a node that is not ready may still serve, and otherwise says so at once.
            if (failure is { Status: null })
            {
                ring.Pool.Report(node, failure);
                return;
            }
        }
        finally
        {
            node.IsSuspect = false;
        }

        answered.TrySetResult();
    }
}
