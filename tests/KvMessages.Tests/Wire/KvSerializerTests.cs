using Akka.Actor;
using Akka.Configuration;

namespace KvMessages.Tests.Wire;

/// <summary>The serializer, registered by the node's own configuration.</summary>
public sealed class KvSerializerTests(KvSerializerTests.Node node) : IClassFixture<KvSerializerTests.Node>
{
    private readonly Akka.Serialization.Serialization _serialization = node.System.Serialization;

    public static TheoryData<string> Names => Samples.Names;

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_message_goes_through_the_serializer(string name)
    {
        var message = Samples.All[name];
        var serializer = Assert.IsType<KvSerializer>(_serialization.FindSerializerFor(message));
        var bytes = _serialization.Serialize(message);
        var back = _serialization.Deserialize(bytes, serializer.Identifier, serializer.Manifest(message));
        // What is left of a deadline depends on the clock.
        MessageAssert.Same(message, back is ReplicaRequest request ? WithDeadlineOf(request, message) : back);
    }

    [Fact]
    public void A_deadline_is_of_the_clock_of_the_actor_system()
    {
        var deadline = node.System.Scheduler.MonotonicClock + TimeSpan.FromHours(1);
        var bytes = _serialization.Serialize(new ReadReplica(Key.Of("k")) { Deadline = deadline });

        var back = (ReadReplica)_serialization.Deserialize(bytes, KvSerializer.Id, "R");

        Assert.InRange(back.Deadline, deadline - TimeSpan.FromMilliseconds(1), deadline + TimeSpan.FromMinutes(1));
    }

    [Fact]
    public void The_identifier_is_fixed_for_ever() =>
        Assert.Equal(7001, _serialization.FindSerializerFor(Samples.All["Journaled"]).Identifier);

    [Fact]
    public void A_message_of_a_later_release_is_refused() =>
        Assert.Throws<UnknownManifestException>(() => _serialization.Deserialize([1, 2, 3], 7001, "later"));

    private static ReplicaRequest WithDeadlineOf(ReplicaRequest request, object original) =>
        request with { Deadline = ((ReplicaRequest)original).Deadline };

    /// <summary>An actor system with the node's reference.conf, less remoting and what needs the node.</summary>
    public sealed class Node : IDisposable
    {
        private const string Quiet =
            """
            akka { actor.provider = local, loggers = [], loglevel = OFF, stdout-loglevel = OFF }
            akka.scheduler.implementation = Akka.Actor.HashedWheelTimerScheduler
            akka.actor.default-dispatcher.executor = default-executor
            """;

        public ActorSystem System { get; } = ActorSystem.Create("kv", ConfigurationFactory.ParseString(Quiet)
            .WithFallback(ConfigurationFactory.ParseString(
                File.ReadAllText(Path.Combine(Repository.Root, "hocon", "reference.conf")))));

        public void Dispose() =>
            Assert.True(System.Terminate().Wait(TimeSpan.FromSeconds(10)), "the actor system did not end within 10 s");
    }
}
