using System.Collections.Concurrent;
using Akka.Kv.Testing;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>The processes of a ring during one run of the AppHost. One start or stop happens at a time.</summary>
internal sealed class RingRun(AkkaKvResource ring, IReadOnlyList<NodeResource> nodes) : IAsyncDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly ConcurrentDictionary<NodeResource, (RunningNode Process, Task Reported)> _started = new();
    private (RingPlan Plan, RingDisplay Display)? _begun;
    private string? _temporary;
    private bool _hasEnded;

    public bool HasBegun => _begun is not null;

    private (RingPlan Plan, RingDisplay Display) Begun =>
        _begun ?? throw new InvalidOperationException($"The ring {ring.Name} has not started. See its console log.");

    public bool IsRunning(NodeResource node) =>
        _started.TryGetValue(node, out var started) && !started.Process.Ended.IsCompleted;

    public async Task BeginAsync(InitializeResourceEvent begun, CancellationToken cancellationToken)
    {
        var display = new RingDisplay(ring, begun, nodes, IsRunning);
        try
        {
            await begun.Eventing
                .PublishAsync(new ConnectionStringAvailableEvent(ring, begun.Services), cancellationToken)
                .ConfigureAwait(false);
            var telemetry = await Telemetry.FindAsync(begun.Services, cancellationToken).ConfigureAwait(false);
            await InTurnAsync(async () =>
            {
                _temporary = Directory.CreateTempSubdirectory("akka-kv-aspire-").FullName;
                _begun = (new RingPlan(ring, nodes.Count, _temporary, telemetry), display);
                await LaunchAsync(nodes).ConfigureAwait(false);
            }).ConfigureAwait(false);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            // Aspire does not wait for this handler, so nobody else would see the exception.
            await display.ShowFailureAsync(nodes.Where(node => !_started.ContainsKey(node)), e).ConfigureAwait(false);
        }
    }

    public Task StartAsync(IReadOnlyList<NodeResource> chosen) => InTurnAsync(() => LaunchAsync(chosen));

    public Task StopAsync(IReadOnlyList<NodeResource> chosen) => InTurnAsync(() => ShowAndEndAsync(chosen));

    public Task RestartAsync(IReadOnlyList<NodeResource> chosen) => InTurnAsync(async () =>
    {
        await ShowAndEndAsync(chosen).ConfigureAwait(false);
        await LaunchAsync(chosen).ConfigureAwait(false);
    });

    public async ValueTask DisposeAsync() => await InTurnAsync(async () =>
    {
        _hasEnded = true;
        await Task.WhenAll(nodes.Select(EndAsync)).ConfigureAwait(false);
        if (_temporary is not null)
            NodeFolder.Delete(_temporary);
    }).ConfigureAwait(false);

    private async Task InTurnAsync(Func<Task> act)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            if (!_hasEnded)
                await act().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task LaunchAsync(IReadOnlyList<NodeResource> chosen)
    {
        var (plan, display) = Begun;
        foreach (var node in chosen.Where(node => !IsRunning(node)))
        {
            await EndAsync(node).ConfigureAwait(false);
            var process = new RunningNode(plan.CommandFor(node), display.LogOf(node));
            // Before the display, whose commands ask whether the node runs.
            _started[node] = (process, Task.CompletedTask);
            await display.ShowStartAsync(node, process.Id).ConfigureAwait(false);
            _started[node] = (process, display.ShowEndAsync(node, process.Ended));
        }

        // Only now, so that the health check waits for all nodes.
        await display.ShowRingAsync().ConfigureAwait(false);
    }

    private async Task ShowAndEndAsync(IReadOnlyList<NodeResource> chosen)
    {
        await Begun.Display.ShowStoppingAsync(chosen).ConfigureAwait(false);
        await Task.WhenAll(chosen.Select(EndAsync)).ConfigureAwait(false);
    }

    private async Task EndAsync(NodeResource node)
    {
        if (!_started.TryGetValue(node, out var started))
            return;
        await started.Process.DisposeAsync().ConfigureAwait(false);
        _started.TryRemove(node, out _);
        await started.Reported.ConfigureAwait(false);
    }
}
