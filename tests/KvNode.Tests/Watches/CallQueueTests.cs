using KvNode.Watches;

namespace KvNode.Tests.Watches;

public sealed class CallQueueTests
{
    [Fact]
    public void Callers_share_a_queued_call_but_never_a_running_one()
    {
        var (running, results) = (new List<Action<int>>(), new List<int>());
        var queue = new CallQueue<string, int>(limit: 1, (_, then) => running.Add(then));
        queue.Add("abandoned", () => false, results.Add);
        for (var caller = 0; caller < 3; caller++)
        {
            queue.Add("k", () => true, results.Add);
            queue.Run();
        }

        Assert.Single(running)(1);
        queue.Run();
        running[1](2);
        Assert.Equal([1, 2, 2], results);
    }
}
