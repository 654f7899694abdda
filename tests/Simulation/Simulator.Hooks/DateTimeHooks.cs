namespace Simulator.Hooks;

[Replaces("System.DateTime")]
public static class DateTimeHooks
{
    public static DateTime UtcNow() => VirtualRuntime.Time.GetUtcNow().UtcDateTime;

    public static DateTime Now() => VirtualRuntime.Time.GetLocalNow().DateTime;
}
