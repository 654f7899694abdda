using static KvCoordination.Tests.Support.ActorSystems;

namespace KvCoordination.Tests;

/// <summary>A lease whose store does not answer.</summary>
[Collection(nameof(SharedRing))]
public sealed class OutageTests(SharedRing ring) : IAsyncLifetime
{
    private readonly ActorSystems _systems = new();
    private readonly RingLink _link = new(ring.Urls);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _link.Heal();
        await _systems.DisposeAsync();
        _link.Dispose();
    }

    [Fact]
    public async Task A_release_overrules_an_acquisition_that_is_under_way()
    {
        var lease = LeaseOf(_systems.Start(_link.Urls));
        _link.Cut();
        var acquisition = lease.Acquire();
        await Eventually.Holds(() => _link.HasHeldBack, "the request is sent");

        var release = lease.Release();
        _link.Heal();

        Assert.Equal((false, true, false), (await acquisition, await release, lease.CheckLease()));
        Assert.Null(await ring.Client.GetAsync(lease.Key));
    }

    [Fact]
    public async Task An_acquisition_that_succeeds_after_its_timeout_is_undone()
    {
        var lease = LeaseOf(_systems.Start(_link.Urls, "lease-operation-timeout = 2s"));
        _link.Cut();

        var timeout = await Assert.ThrowsAsync<LeaseTimeoutException>(lease.Acquire);
        _link.Heal();

        Assert.Contains("lease-operation-timeout of 00:00:02", timeout.Message);
        var replicas = new Uri(ring.Urls[^1], $"/v0/replicas?id={lease.Key}");
        using var http = new HttpClient();
        await Eventually.Holds(
            () => http.GetStringAsync(replicas), report => report.Contains("\"tombstone\""),
            "the key is written and then deleted", Eventually.Patience);
        Assert.False(lease.CheckLease());
    }

    [Fact]
    public async Task A_holder_that_is_cut_off_is_told_and_its_release_does_not_shorten_the_margin()
    {
        var lease = LeaseOf(_systems.Start(_link.Urls, "heartbeat-timeout = 120s, safety-margin = 115s"));
        var lost = new TaskCompletionSource<Exception>();
        Assert.True(await lease.Acquire(lost.SetResult));

        _link.Cut();
        await lost.Task.WaitAsync(Eventually.Patience);
        _link.Heal();

        Assert.False(lease.CheckLease());
        Assert.True(await lease.Release());
        Assert.False(await LeaseOf(_systems.Start(ring.Urls)).Acquire());
    }
}
