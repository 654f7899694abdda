using Akka.Configuration;
using Akka.Event;
using KvNode.Logging;
using KvTesting.Telemetry;

namespace KvNode.Tests.Logging;

public sealed class HostLoggerTests
{
    [Fact]
    public async Task Lines_that_are_queued_when_the_actor_system_terminates_are_written()
    {
        const int Count = 5000;
        using var log = new RecordingLog();
        var config = ConfigurationFactory.ParseString("akka { actor.provider = local, logger-startup-timeout = 60s }");
        var system = ActorSystem.Create("kv", config.WithFallback(ConfigLayers.Reference));
        LogTarget.Set(system, log);

        for (var i = 0; i < Count; i++)
            system.EventStream.Publish(new Warning("test", typeof(HostLoggerTests), "last words"));
        await system.Terminate().WaitAsync(Eventually.Patience);

        Assert.Equal(Count, log.Lines.Count(line => line.Contains("last words", StringComparison.Ordinal)));
    }
}
