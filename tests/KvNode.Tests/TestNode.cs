using KvHttp.Traffic;
using KvNode.Lifecycle;
using KvNode.Telemetry;

namespace KvNode.Tests;

/// <summary>A node without parts, for the one that a test starts.</summary>
internal static class TestNode
{
    public static NodeContext In(ActorSystem system, FakeRemoting? remoting = null) => new(
        system, remoting ?? new FakeRemoting(_ => ActorRefs.Nobody),
        new NodeStatus(DateTimeOffset.UnixEpoch, new TrafficRecorder(TimeProvider.System)),
        TelemetryStartup.CreateMeter(system), TimeProvider.System, NodeErrors.Loggers);
}
