namespace Simulator.Hooks;

[Replaces("System.Random")]
public static class RandomHooks
{
    public static Random New() => VirtualRuntime.Random;
}
