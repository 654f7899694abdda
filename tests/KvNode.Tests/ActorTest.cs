using Akka.Configuration;
using Akka.TestKit.Xunit2;

namespace KvNode.Tests;

/// <summary>A test with an actor system, whose expectations leave a busy machine the time it needs.</summary>
public abstract class ActorTest(Config config) : TestKit(config.WithFallback(Patient))
{
    private static readonly Config Patient = "akka.test { single-expect-default = 20s, filter-leeway = 20s }";

    protected ActorTest()
        : this(Config.Empty)
    {
    }

    /// <summary>The kit's own looks again after a tenth of the time that it has.</summary>
    protected void AwaitCondition(Func<bool> condition) =>
        AwaitCondition(condition, max: null, interval: TimeSpan.FromMilliseconds(10));
}
