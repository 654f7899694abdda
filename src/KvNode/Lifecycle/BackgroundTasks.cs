using System.Runtime.ExceptionServices;
using Akka.Event;
using Microsoft.Extensions.Logging;

namespace KvNode.Lifecycle;

/// <summary>Reports the exceptions of threads, and of tasks that nobody awaits, which .NET would drop.</summary>
internal static partial class BackgroundTasks
{
    /// <summary>For a task that the node can do without, such as one connection's handshake.</summary>
    public static void LogFailure(this Task task, ILoggingAdapter log) =>
        OnFailure(task, e => log.Error(e, LifecycleEvents.TaskFailed, e.Message));

    /// <summary>For a loop of the node that nothing would start again.</summary>
    public static void EndNodeOnFailure(this Task loop, ActorSystem system, string part) => OnFailure(loop, e =>
    {
        if (Supervisor.Of(system) is { } supervisor)
            supervisor.End(part, e);
        else
            system.Log.Error(e, LifecycleEvents.TaskFailed, e.Message);
    });

    /// <summary>For a loop of the process. Its exception becomes that of a thread: see <see cref="Watch"/>.</summary>
    public static void EndProcessOnFailure(this Task loop) => OnFailure(
        loop, static e => ThreadPool.UnsafeQueueUserWorkItem(ExceptionDispatchInfo.Throw, e, preferLocal: false));

    /// <summary>For a task that its callers may give up on. Those that still await it get its exception.</summary>
    public static void MayBeAbandoned(this Task task) => OnFailure(task, static _ => { });

    /// <summary>
    /// Covers the whole process. The runtime ends it after an exception on any thread or in any timer, and this says
    /// so in the log. Other tasks are reported only once they are collected, which a long-lived one may never be.
    /// </summary>
    /// <param name="closeLog">Writes out what the log has buffered.</param>
    public static void Watch(ILogger log, Action closeLog)
    {
        AppDomain.CurrentDomain.UnhandledException += (_, unhandled) =>
        {
            var cause = unhandled.ExceptionObject as Exception;
            ThreadFailed(log, cause, Thread.CurrentThread.Name ?? "unnamed", cause?.Message);
            closeLog();
        };
        TaskScheduler.UnobservedTaskException += (_, unobserved) =>
        {
            foreach (var failure in unobserved.Exception.InnerExceptions.Where(HasPassedOurCode))
                TaskFailed(log, failure, failure.Message);
        };
    }

    /// <summary>Libraries drop tasks on purpose.</summary>
    private static bool HasPassedOurCode(Exception failure) =>
        failure.StackTrace?.Contains("   at Kv", StringComparison.Ordinal) == true;

    private static void OnFailure(Task task, Action<Exception> report) => task.ContinueWith(
        failed => report(failed.Exception!.GetBaseException()), CancellationToken.None,
        TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);

    [LoggerMessage(2004, Microsoft.Extensions.Logging.LogLevel.Error,
        "a background task failed: {Reason}. Please report this bug, with the stack trace")]
    private static partial void TaskFailed(ILogger log, Exception cause, string reason);

    [LoggerMessage(2008, Microsoft.Extensions.Logging.LogLevel.Error,
        "the thread '{Thread}' failed, so the process ends: {Reason}. Start it again, and please report this bug")]
    private static partial void ThreadFailed(ILogger log, Exception? cause, string thread, string? reason);
}
