using System.Collections.Concurrent;

namespace KvCommands.Tests.Model.Time;

/// <summary>What has happened in one seed, up to the first broken promise.</summary>
internal sealed class Trace(Scheduler scheduler)
{
    private readonly ConcurrentQueue<(DateTimeOffset At, string Who, string Text)> _events = new();
    private bool _isClosed;

    /// <summary>Null while all promises hold.</summary>
    public string? Violation { get; private set; }

    public IEnumerable<string> Lines => _events.Select(each => $"{Show(each.At)}  {each.Who,-12} {each.Text}");

    public static string Show(DateTimeOffset? time) => time is { } known ? $"{known:mm:ss.fff}" : "-";

    public void Add(string who, string text)
    {
        if (Violation is null && !_isClosed)
            _events.Enqueue((scheduler.Now, who, text));
    }

    public void Close() => _isClosed = true;

    /// <summary>Throws nothing, since a command might catch that.</summary>
    /// <param name="finding">How the promise is broken; null if it holds.</param>
    public void Check(string promise, string? finding)
    {
        if (finding is null || _isClosed)
            return;
        Add("BROKEN", $"{promise}: {finding}");
        Violation ??= $"{promise}: {finding}";
    }

    /// <summary>Starts work that nobody awaits, and reports its exception.</summary>
    public void Watch(Task work) => _ = work.ContinueWith(
        failed => Check("Nothing crashes", $"{failed.Exception!.InnerException}"), CancellationToken.None,
        TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
}
