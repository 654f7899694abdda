namespace Simulator.Hooks;

[Replaces("System.Guid")]
public static class GuidHooks
{
    public static Guid NewGuid()
    {
        Span<byte> bytes = stackalloc byte[16];
        VirtualRuntime.Random.NextBytes(bytes);
        return new Guid(bytes);
    }
}
