using System.Collections.Concurrent;
using KvCommands.Tests.Model.Ring;
using KvCommands.Tests.Model.Store;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Runs;

/// <summary>One run of a command, with what <see cref="BulkCommand"/> would give it.</summary>
internal sealed class Process(Life life, Site site)
{
    private readonly ConcurrentStack<IDisposable> _held = [];

    public Life Life => life;

    public DateTimeOffset StartedAt { get; } = life.GetUtcNow();

    /// <summary>Whether it has started after the faults had ended.</summary>
    public bool IsUndisturbed { get; } = site.IsCalm;

    public StoreLink Store { get; } = new(site.Bucket, life);

    public Progress Progress { get; } = new(new Notes(life), isTerminal: false, life);

    public (KvClient Client, RingProbe Probe) Connect(ModelRing ring)
    {
        var link = new RingLink(ring, life, site.Trace);
        var http = new HttpClient(link) { Timeout = Timeout.InfiniteTimeSpan };
        var options = new KvClientOptions
        {
            TimeProvider = life,
            Timeout = BulkCommand.DefaultTimeout,
            AttemptTimeout = BulkCommand.DefaultTimeout / 3,
        };
        var client = new KvClient(options.WithNodes($"http://{ring.Name}.invalid"), () => http);
        BulkCommand.WaitWhileBusy(client, Progress.Note);

        // A probe's timeout runs in real time.
        var patient = new KvClientOptions { AttemptTimeout = Eventually.Patience };
        return (client, Hold(new RingProbe(patient.WithNodes($"http://{ring.Name}.invalid"), link)));
    }

    /// <summary>Closes it when the process ends, as the system would.</summary>
    public T Hold<T>(T resource)
        where T : IDisposable
    {
        _held.Push(resource);
        return resource;
    }

    /// <param name="arguments">For the trace.</param>
    /// <returns>The exit code; null if it was killed.</returns>
    public async Task<int?> RunAsync(string arguments, Func<Task> command)
    {
        life.Note($"STARTS {arguments}");
        var running = JudgeAsync(command);
        await Task.WhenAny(running, life.Killed);
        int? code = life.IsOver ? null : await running;
        life.End();
        life.Note(code is null ? "IS KILLED" : $"EXITS with {code}");

        // Lets the command come to rest, and returns to the scheduler's thread.
        await life.Scheduler.DelayAsync(TimeSpan.Zero);
        while (_held.TryPop(out var resource))
            resource.Dispose();
        return code;
    }

    /// <inheritdoc cref="RunAsync(string, Func{Task})"/>
    public Task<int?> RunAsync(string arguments, Action command) => RunAsync(arguments, () =>
    {
        command();
        return Task.CompletedTask;
    });

    private async Task<int> JudgeAsync(Func<Task> command)
    {
        // The command may block, which must not hold up its caller.
        await life.Scheduler.DelayAsync(TimeSpan.Zero);
        try
        {
            await command();
            return 0;
        }
        catch (Exception e) when (e is CommandFailure or KvException or InvalidDataException or IOException)
        {
            Progress.Note(e.Message);
            return CommandFailure.Judge(e).Code;
        }
    }

    private sealed class Notes(Life life) : TextWriter
    {
        public override Encoding Encoding => Encoding.UTF8;

        public override void WriteLine(string? value)
        {
            if (!life.IsOver)
                life.Note($"says: {value}");
        }
    }
}
