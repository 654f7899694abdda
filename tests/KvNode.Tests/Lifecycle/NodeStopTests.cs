using System.Collections.Concurrent;
using Akka.Configuration;
using KvNode.Lifecycle;

namespace KvNode.Tests.Lifecycle;

public sealed class NodeStopTests
{
    private readonly ActorSystem _system = ActorSystem.Create("kv", ConfigurationFactory.ParseString(
        """
        akka.loggers = []
        akka.actor.provider = local
        akka.coordinated-shutdown.default-phase-timeout = 100ms
        """).WithFallback(ConfigLayers.Reference));

    private readonly ConcurrentQueue<string> _taken = [];

    [Fact]
    public async Task The_steps_are_taken_in_the_order_of_their_phases_and_then_the_actors_end()
    {
        var stop = NodeStop.Of(_system);
        _system.RegisterOnTermination(() => _taken.Enqueue("registered first"));
        _system.RegisterOnTermination(() => _taken.Enqueue("registered last"));
        foreach (var phase in Enum.GetValues<StopPhase>().Reverse())
            Add(phase, phase.ToString());

        await Task.WhenAll(stop.RunAsync(TimeProvider.System), stop.RunAsync(TimeProvider.System));

        Assert.Equal(
            [.. Enum.GetNames<StopPhase>(), "registered last", "registered first"], _taken);
        await stop.Ended.WaitAsync(Stage.Deadline);
    }

    [Fact]
    public async Task A_failure_is_announced_before_the_actors_end_and_takes_no_step()
    {
        var stop = NodeStop.Of(_system);
        _system.RegisterOnTermination(() => _taken.Enqueue("ended"));
        stop.Failed += () => _taken.Enqueue("failed");
        Add(StopPhase.Flush, "flush");

        stop.Fail(new IOException("the disk is gone"));

        await stop.Ended.WaitAsync(Stage.Deadline);
        Assert.Equal(["failed", "ended"], _taken);
    }

    [Fact]
    public async Task A_step_that_fails_or_does_not_end_is_left_behind()
    {
        var stop = NodeStop.Of(_system);
        stop.Add(StopPhase.Drain, "fails", TimeSpan.Zero, () => throw new IOException("full"));
        stop.Add(StopPhase.Drain, "hangs", TimeSpan.Zero, () => new TaskCompletionSource().Task);
        Add(StopPhase.Flush, "flush");

        await stop.RunAsync(TimeProvider.System);

        Assert.Equal(["flush"], _taken);
    }

    [Fact]
    public async Task Steps_that_need_actors_are_not_awaited_once_the_system_has_terminated()
    {
        var stop = NodeStop.Of(_system);
        stop.Add(StopPhase.Flush, "flush", TimeSpan.Zero, () => new TaskCompletionSource().Task);
        await _system.Terminate();

        // No time passes.
        await stop.RunAsync(new ManualTime()).WaitAsync(Stage.Deadline);
    }

    [Fact]
    public async Task A_coordinated_shutdown_by_remoting_does_not_stop_the_node()
    {
        var stop = NodeStop.Of(_system);
        Add(StopPhase.Drain, "drain");

        await CoordinatedShutdown.Get(_system).Run(CoordinatedShutdown.UnknownReason.Instance);

        Assert.Empty(_taken);
        Assert.False(stop.Ended.IsCompleted);
        await stop.RunAsync(TimeProvider.System);
        Assert.Equal(["drain"], _taken);
    }

    [Fact]
    public async Task An_actor_that_does_not_end_fails_the_stop_but_does_not_hide_why_a_start_has_failed()
    {
        using var stuck = new ManualResetEventSlim();
        _system.RegisterOnTermination(() => stuck.Wait());
        var time = new ManualTime();
        var stop = NodeStop.Of(_system);

        var abandoned = stop.AbandonAsync(time);
        time.FireTimers();
        await abandoned;

        await Assert.ThrowsAsync<TimeoutException>(() => stop.RunAsync(time));
        await stop.Ended.WaitAsync(Stage.Deadline);
        stuck.Set();
    }

    [Fact]
    public async Task A_start_that_fails_because_the_node_stops_reports_the_cause_of_the_stop()
    {
        using var stuck = new ManualResetEventSlim();
        _system.RegisterOnTermination(() => stuck.Wait());
        var stop = NodeStop.Of(_system);
        stop.Fail(new IOException("the state is damaged"));

        var start = Task.FromException<int>(new InvalidOperationException("Cannot create child"));

        Assert.Equal(
            "the node stopped before it was ready: the state is damaged",
            (await Assert.ThrowsAsync<IOException>(() => stop.GuardAsync(start))).Message);
        stuck.Set();
        await stop.Ended.WaitAsync(Stage.Deadline);
    }

    [Fact]
    public async Task A_start_that_fails_by_itself_says_so()
    {
        var stop = NodeStop.Of(_system);
        var start = Task.FromException<int>(new InvalidDataException("the clock is damaged"));

        await Assert.ThrowsAsync<InvalidDataException>(() => stop.GuardAsync(start));

        await stop.AbandonAsync(TimeProvider.System);
    }

    private void Add(StopPhase phase, string name) =>
        NodeStop.Of(_system).Add(phase, name, TimeSpan.FromSeconds(20), () =>
        {
            _taken.Enqueue(name);
            return Task.CompletedTask;
        });
}
