using KvMessages.Access;
using KvPlatform;
using Microsoft.Extensions.Logging.Console;

namespace KvNode.Logging;

/// <summary>
/// Puts a <see cref="LineQueue"/> before standard output and standard error, for the log and for whatever uses
/// <see cref="Console"/>, such as Akka's fallback logger. The queues last as long as the process.
/// </summary>
internal static class ProcessOutput
{
    /// <summary>In bytes, for each stream: some 20,000 lines of JSON.</summary>
    private const int Capacity = 8 << 20;

    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan FlushLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan CrashLimit = TimeSpan.FromSeconds(5);

    private static readonly Lazy<LineQueue> Output = new(() => QueueFor(StandardStreams.OpenOutput()));
    private static readonly Lazy<LineQueue> Error = new(() => QueueFor(StandardStreams.OpenError()));

    public static LineQueue Log => Error.Value;

    /// <summary>For the notices of dropped lines.</summary>
    public static ConsoleFormatter Format { get; set; } = new TextFormatter();

    /// <summary>0 in a program that hosts a node with its own loggers.</summary>
    public static long Dropped => DroppedBy(Output) + DroppedBy(Error);

    /// <inheritdoc cref="Dropped"/>
    public static long DroppedOf(string category) =>
        Error.IsValueCreated ? Log.CountDropped().GetValueOrDefault(category) : 0;

    /// <summary>Runs the process's one command, and then writes out what is queued.</summary>
    public static async Task<int> RunAsync(Func<Task<int>> command)
    {
        Console.SetOut(new LineWriter(Output.Value) { NewLine = "\n" });
        Console.SetError(new LineWriter(Error.Value) { NewLine = "\n" });
        // .NET would send the colours straight to the terminal.
        Akka.Event.StandardOutLogger.UseColors = false;
        AppDomain.CurrentDomain.UnhandledException += (_, _) => OnCrash();
        try
        {
            return await command();
        }
        finally
        {
            Flush();
        }
    }

    /// <summary>For the end of the process. If the log is read too slowly, its last lines count the rest.</summary>
    public static void Flush()
    {
        Console.Out.Flush();
        Console.Error.Flush();
        if (!Log.Flush(MaxPause, FlushLimit))
        {
            Log.Close(lastCategory: AuditRecord.Category);
            // The count of lost audit records must reach even a reader that resumes only after the exit.
            if (DroppedOf(AuditRecord.Category) > 0)
                StandardStreams.TryEnlargeErrorPipe();
            Log.Flush(MaxPause, MaxPause);
        }

        Output.Value.Flush(MaxPause, MaxPause);
    }

    /// <summary>The runtime prints the exception itself before it aborts, and would wait for a reader.</summary>
    private static void OnCrash()
    {
        AbortTimer.Start(CrashLimit);
        Flush();
    }

    private static LineQueue QueueFor(WriteBytes write) =>
        new(write, Capacity, (category, count) => LineLogger.Notice(Format, category, count));

    private static long DroppedBy(Lazy<LineQueue> queue) =>
        queue.IsValueCreated ? queue.Value.CountDropped().Values.Sum() : 0;
}
