namespace KvPlatform;

/// <summary>Reports each <see cref="StopCause"/> until disposal.</summary>
internal sealed class StopNotice : IDisposable
{
    private readonly List<PosixSignalRegistration> _registrations;
    private volatile bool _isHolding;

    /// <param name="keepsRunning">The process ends by itself. Otherwise the system ends it after the report.</param>
    public StopNotice(Action<StopCause> report, bool keepsRunning)
    {
        _registrations = [.. StopCause.Here.Select(Register)];

        PosixSignalRegistration Register(StopCause cause) => PosixSignalRegistration.Create(cause.Signal, context =>
        {
            var holds = keepsRunning && cause.IsFinal;
            if (holds)
                _isHolding = true;
            if (keepsRunning)
                context.Cancel = true;
            report(cause);
            if (holds)
                HoldUntilExit();
        });
    }

    public void Dispose()
    {
        // Windows removes a handler only once it has returned.
        if (!_isHolding)
            _registrations.ForEach(registration => registration.Dispose());
    }

    /// <summary>Windows gives each event a thread of its own, which ends with the process.</summary>
    private static void HoldUntilExit()
    {
        using var never = new ManualResetEventSlim();
        never.Wait();
    }
}
