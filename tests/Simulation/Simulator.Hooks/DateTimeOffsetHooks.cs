namespace Simulator.Hooks;

[Replaces("System.DateTimeOffset")]
public static class DateTimeOffsetHooks
{
    public static DateTimeOffset UtcNow() => VirtualRuntime.Time.GetUtcNow();

    public static DateTimeOffset Now() => VirtualRuntime.Time.GetLocalNow();
}
