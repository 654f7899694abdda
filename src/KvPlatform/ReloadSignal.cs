using System.Threading.Channels;

namespace KvPlatform;

/// <summary>Turns SIGHUP into requests to reload. It no longer ends the process, even after disposal.</summary>
internal sealed class ReloadSignal : IDisposable
{
    private const int Hangup = 1;

    /// <summary>One reload serves all signals that came before it began.</summary>
    private readonly Channel<PosixSignal> _pending = Channel.CreateBounded<PosixSignal>(1);

    private readonly PosixSignalRegistration? _registration;

    public ReloadSignal()
    {
        // There it stands for a closed console, which is a cause to stop. Changed files are still noticed.
        if (OperatingSystem.IsWindows())
            return;
        // .NET leaves an ignored signal ignored, so a node under nohup would never reload. Restoring the default would
        // be fatal until the registration and after it. getpid serves as a native handler that does nothing.
        _ = SetHandler(Hangup, NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "getpid"));
        _registration = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Take);
    }

    /// <summary>Reloads after each signal, also one that came before this call, until disposal.</summary>
    public async Task ServeAsync(Action reload)
    {
        await foreach (var _ in _pending.Reader.ReadAllAsync())
            reload();
    }

    public void Dispose()
    {
        _registration?.Dispose();
        _pending.Writer.TryComplete();
    }

    private void Take(PosixSignalContext context)
    {
        context.Cancel = true;
        _pending.Writer.TryWrite(context.Signal);
    }

    [DllImport("libc", EntryPoint = "signal")]
    private static extern nint SetHandler(int signal, nint handler);
}
