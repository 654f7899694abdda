using Akka.Event;
using KvNode.Logging;

namespace KvNode.Tests.Logging;

public sealed class ClusterLinesTests
{
    [Theory]
    [InlineData("update a distributed state within 'updating-state-timeout': {1} millis", true)]
    [InlineData("get an initial state within 'waiting-for-state-timeout': {1} millis (retrying)", true)]
    [InlineData("update a distributed state {1} with error", false)]
    public void Of_the_shard_coordinators_errors_only_its_timeouts_are_routine(string failure, bool isRoutine)
    {
        var text = new FormattedMessage($"{{0}}: The ShardCoordinator was unable to {failure}", "keepers", 5000);

        var lines = new ClusterLines("akka.actor.provider = cluster");

        Assert.Equal(isRoutine, lines.IsRoutine(new Error(null, "coordinator", typeof(object), text)));
    }

    [Theory]
    [InlineData("Cluster node must not be terminated", true)]
    [InlineData("The cluster node does not have the role", false)]
    public void An_actor_that_fails_to_start_is_routine_only_once_the_node_has_left(string reason, bool isRoutine)
    {
        var cause = new InvalidOperationException("Exception during creation", new IOException(reason));

        var lines = new ClusterLines("akka.actor.provider = cluster");

        Assert.Equal(isRoutine, lines.IsRoutine(new Error(cause, "replicator", typeof(object), reason)));
    }
}
