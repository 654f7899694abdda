using Akka.Event;
using Microsoft.Extensions.Logging;

namespace KvNode.Lifecycle;

/// <summary>Logs the exceptions of tasks that nobody awaits, which .NET would drop.</summary>
internal static partial class BackgroundTasks
{
    public static void LogFailure(this Task task, ILogger log) => OnFailure(task, e => Failed(log, e, e.Message));

    public static void LogFailure(this Task task, ILoggingAdapter log) =>
        OnFailure(task, e => log.Error(e, LifecycleEvents.TaskFailed, e.Message));

    /// <summary>For a task that its callers may give up on. Those that still await it get its exception.</summary>
    public static void MayBeAbandoned(this Task task) => OnFailure(task, static _ => { });

    /// <summary>
    /// Covers all other tasks of the process, but only once they are collected, which a long-lived one may never be.
    /// Libraries drop tasks on purpose, so only exceptions that have passed through our code count.
    /// </summary>
    public static void LogUnobserved(ILogger log) => TaskScheduler.UnobservedTaskException += (_, unobserved) =>
    {
        foreach (var failure in unobserved.Exception.InnerExceptions.Where(HasPassedOurCode))
            Failed(log, failure, failure.Message);
    };

    private static bool HasPassedOurCode(Exception failure) =>
        failure.StackTrace?.Contains("   at Kv", StringComparison.Ordinal) == true;

    private static void OnFailure(Task task, Action<Exception> report) => task.ContinueWith(
        failed => report(failed.Exception!.GetBaseException()), CancellationToken.None,
        TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);

    [LoggerMessage(2004, Microsoft.Extensions.Logging.LogLevel.Error, "a background task failed: {Reason}")]
    private static partial void Failed(ILogger log, Exception cause, string reason);
}
