namespace Simulator.Hooks;

/// <summary>The source of chance of all of Akka.NET: one a simulated process in place of one a thread.</summary>
[Replaces("Akka.Util.ThreadLocalRandom")]
public static class ThreadLocalRandomHooks
{
    public static Random Current() => VirtualRuntime.Random;
}
