namespace Akka.Kv.Client.Transport;

/// <summary>Monotonic time since the client was created.</summary>
internal sealed class Clock(TimeProvider provider)
{
    private readonly long _start = provider.GetTimestamp();

    public TimeProvider Provider => provider;

    public TimeSpan Now => provider.GetElapsedTime(_start);
}
