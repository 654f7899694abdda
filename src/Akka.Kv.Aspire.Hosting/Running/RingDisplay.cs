using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>Tells Aspire the state of a ring and of its nodes.</summary>
internal sealed class RingDisplay(AkkaKvResource ring, InitializeResourceEvent aspire, Func<bool> anyNodeRuns)
{
    private const string ProcessId = "executable.pid";

    private static DateTime Now => TimeProvider.System.GetUtcNow().UtcDateTime;

    /// <summary>Aspire shows a line as standard error from the level Error on.</summary>
    public Action<LogLevel, string> LogOf(IResource resource)
    {
        var log = aspire.Services.GetRequiredService<ResourceLoggerService>().GetLogger(resource);
        return (level, line) => log.Log(level, default, line, exception: null, (text, _) => text);
    }

    public Task ShowRingAsync() => aspire.Notifications.PublishUpdateAsync(ring, shown => shown with
    {
        State = anyNodeRuns() ? KnownResourceStates.Running : KnownResourceStates.Exited,
    });

    public Task ShowStartAsync(NodeResource node, int processId) =>
        aspire.Notifications.PublishUpdateAsync(node, shown => shown with
        {
            State = KnownResourceStates.Running,
            StartTimeStamp = Now,
            StopTimeStamp = null,
            ExitCode = null,
            Properties = [.. shown.Properties.Where(property => property.Name != ProcessId), new(ProcessId, processId)],
        });

    public async Task ShowEndAsync(NodeResource node, Task<int> ended)
    {
        var code = await ended.ConfigureAwait(false);
        await aspire.Notifications.PublishUpdateAsync(
            node, shown => shown with { State = KnownResourceStates.Exited, StopTimeStamp = Now, ExitCode = code })
            .ConfigureAwait(false);
        if (!anyNodeRuns())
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
}
