using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.TestKit.Xunit2;
using KvNode.Runtime;

namespace KvNode.Tests;

/// <summary>A test with an actor system, whose expectations leave a busy machine the time it needs.</summary>
public abstract class ActorTest : TestKit
{
    private static readonly Config Patient = "akka.test { single-expect-default = 20s, filter-leeway = 20s }";

    protected ActorTest(Config config)
        : base(config.WithFallback(Patient))
    {
    }

    /// <summary>The actor system has this many loops.</summary>
    protected ActorTest(Config config, int loops)
        : base(ActorSystemSetup.Create(
            new NodeLoops(loops),
            BootstrapSetup.Create().WithConfig(config.WithFallback(Patient).WithFallback(DefaultConfig)))) =>
        Sys.RegisterOnTermination(NodeLoops.Of(Sys).Dispose);

    protected ActorTest()
        : this(Config.Empty)
    {
    }

    /// <summary>The kit's own looks again after a tenth of the time that it has.</summary>
    protected void AwaitCondition(Func<bool> condition) =>
        AwaitCondition(condition, max: null, interval: TimeSpan.FromMilliseconds(10));
}
