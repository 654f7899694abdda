namespace KvCommands.Data;

/// <summary>Standard output as bytes, whatever the locale. Disposing of it writes what is left.</summary>
internal sealed class Output : IDisposable
{
    private const int FlushSize = 64 * 1024;

    private readonly Stream _stream = ConsoleText.OpenOutput();
    private readonly MemoryStream _pending = new();

    public bool IsTerminal { get; } = !Console.IsOutputRedirected;

    /// <summary>Prints the result of a write, which stands even if that fails.</summary>
    public static void PrintApplied(string line)
    {
        try
        {
            using var output = new Output();
            output.WriteLine(line);
        }
        catch (CommandFailure e)
        {
            // An exit code of 1 would promise that nothing was written.
            DataCommand.Report($"The write was applied. {e.Message}");
        }
    }

    /// <param name="record">It is written in one piece, so that a stop leaves no half of it in a file.</param>
    public void Write(ReadOnlySpan<byte> record)
    {
        _pending.Write(record);
        if (_pending.Length >= FlushSize)
            Flush();
    }

    public void WriteLine(string line) => Write(Encoding.UTF8.GetBytes(line + "\n"));

    /// <exception cref="CommandFailure">The disk is full, for example. A closed pipe is no failure.</exception>
    public void Flush()
    {
        try
        {
            _pending.WriteTo(_stream);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.Failure, $"Cannot write the output: {e.GetBaseException().Message}.", e);
        }
        finally
        {
            _pending.SetLength(0);
        }
    }

    public void Dispose()
    {
        using (_stream)
            Flush();
    }
}
