using System.Threading.Channels;

namespace KvPlatform.Processes;

/// <summary>Queues the signals that would end this process, until disposal. One that is ignored stays so.</summary>
internal sealed class EndSignals : IDisposable
{
    // The same on every Unix.
    public const int Hangup = 1;
    public const int Interrupt = 2;
    public const int Quit = 3;
    public const int Terminate = 15;

    private readonly Channel<int> _received = Channel.CreateUnbounded<int>();
    private readonly PosixSignalRegistration[] _registrations;

    public EndSignals()
    {
        Next = _received.Reader.ReadAsync().AsTask();
        _registrations =
        [
            Register(PosixSignal.SIGHUP, Hangup), Register(PosixSignal.SIGINT, Interrupt),
            Register(PosixSignal.SIGQUIT, Quit), Register(PosixSignal.SIGTERM, Terminate),
        ];
    }

    /// <summary>The number of the oldest signal that was not taken.</summary>
    public Task<int> Next { get; private set; }

    public async Task<int> TakeAsync()
    {
        var signal = await Next;
        Next = _received.Reader.ReadAsync().AsTask();
        return signal;
    }

    public void Dispose() => Array.ForEach(_registrations, registration => registration.Dispose());

    private PosixSignalRegistration Register(PosixSignal signal, int number) =>
        PosixSignalRegistration.Create(signal, context =>
        {
            context.Cancel = true;
            _received.Writer.TryWrite(number);
        });
}
