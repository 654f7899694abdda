using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>Tells Aspire the state of a ring and of its nodes.</summary>
internal sealed class RingDisplay(
    AkkaKvResource ring, InitializeResourceEvent aspire, IReadOnlyList<NodeResource> nodes,
    Func<NodeResource, bool> isRunning)
{
    private const string ProcessId = "executable.pid";

    private static DateTime Now => TimeProvider.System.GetUtcNow().UtcDateTime;

    public static bool IsStopping(CustomResourceSnapshot shown) => shown.State?.Text == KnownResourceStates.Stopping;

    /// <summary>Aspire shows a line as standard error from the level Error on.</summary>
    public Action<LogLevel, string> LogOf(IResource resource)
    {
        var log = aspire.Services.GetRequiredService<ResourceLoggerService>().GetLogger(resource);
        return (level, line) => log.Log(level, default, line, exception: null, (text, _) => text);
    }

    /// <summary>The state tells of a lost quorum at once; Aspire checks a healthy resource only every 30 s.</summary>
    public Task ShowRingAsync() => aspire.Notifications.PublishUpdateAsync(ring, shown =>
    {
        if (nodes.Where(isRunning).ToList() is not [var first, ..] running)
            return shown with { State = KnownResourceStates.Exited, StopTimeStamp = Now };
        if (IsStopping(shown))
            return shown;
        var next = running.Count > nodes.Count / 2
            ? AsRunning(shown)
            : shown with { State = new("No quorum", KnownResourceStateStyles.Error) };
        return next with
        {
            Urls = [.. shown.Urls.Select(link => IsOfNode(link.Url) ? link with { Url = $"{first.Url}/" } : link)],
        };
    });

    public Task ShowStartAsync(NodeResource node, int processId) =>
        aspire.Notifications.PublishUpdateAsync(node, shown => AsRunning(shown) with
        {
            ExitCode = null,
            Properties = [.. shown.Properties.Where(property => property.Name != ProcessId), new(ProcessId, processId)],
        });

    public async Task ShowStoppingAsync(IReadOnlyList<NodeResource> chosen)
    {
        if (chosen.Count == nodes.Count)
            await ShowAsync(ring, nodes).ConfigureAwait(false);
        foreach (var node in chosen)
            await ShowAsync(node, [node]).ConfigureAwait(false);

        // Asked within the update, since nothing would replace this state after the processes' end has been shown.
        Task ShowAsync(IResource resource, IEnumerable<NodeResource> parts) => aspire.Notifications.PublishUpdateAsync(
            resource, shown => parts.Any(isRunning) ? shown with { State = KnownResourceStates.Stopping } : shown);
    }

    public async Task ShowEndAsync(NodeResource node, Task<int> ended)
    {
        var code = await ended.ConfigureAwait(false);
        await aspire.Notifications.PublishUpdateAsync(
            node, shown => shown with { State = KnownResourceStates.Exited, StopTimeStamp = Now, ExitCode = code })
            .ConfigureAwait(false);
        if (code != 0)
            LogOf(ring)(LogLevel.Error, $"{node.Name} has ended with exit code {code}. Its console log says why.");
        await ShowRingAsync().ConfigureAwait(false);
    }

    public async Task ShowFailureAsync(IEnumerable<IResource> unstarted, Exception failure)
    {
        var text = failure is InvalidOperationException ? failure.Message : failure.ToString();
        foreach (var resource in unstarted.Append(ring))
        {
            LogOf(resource)(LogLevel.Error, text);
            await aspire.Notifications
                .PublishUpdateAsync(resource, shown => shown with { State = KnownResourceStates.FailedToStart })
                .ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Aspire keeps health reports across a stop, and calls a resource without any healthy. So each loses its result,
    /// until the check that the change of state triggers.
    /// </summary>
    private static CustomResourceSnapshot AsRunning(CustomResourceSnapshot shown)
    {
        if (shown.State?.Text == KnownResourceStates.Running)
            return shown;
        var pending = shown.HealthReports.Select(
            report => new HealthReportSnapshot(report.Name, Status: null, Description: null, ExceptionText: null));
        var running = shown with { State = KnownResourceStates.Running, StartTimeStamp = Now, StopTimeStamp = null };
        return running.WithHealthReports([.. pending]);
    }

    private bool IsOfNode(string url) => nodes.Any(node => url == $"{node.Url}/");
}
