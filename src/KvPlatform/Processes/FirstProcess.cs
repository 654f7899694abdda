namespace KvPlatform.Processes;

/// <summary>Process 1 of a container, which Linux never ends by a signal's default action.</summary>
internal static class FirstProcess
{
    /// <summary>A registration ends when it is collected.</summary>
    private static readonly List<PosixSignalRegistration> Registrations = [];

    /// <summary>
    /// Lets SIGINT and SIGTERM end this process as they would end any other, unless a handler cancels them. Call it
    /// before any handler is registered: they run in reverse order, so all others have then had their turn.
    /// </summary>
    public static void EndOnSignals()
    {
        if (Environment.ProcessId != 1)
            return;
        Registrations.Add(EndOn(PosixSignal.SIGINT, EndSignals.Interrupt));
        Registrations.Add(EndOn(PosixSignal.SIGTERM, EndSignals.Terminate));
    }

    private static PosixSignalRegistration EndOn(PosixSignal signal, int number) =>
        PosixSignalRegistration.Create(signal, context =>
        {
            if (!context.Cancel)
                Environment.Exit(ExitCode.OfSignal(number));
        });
}
