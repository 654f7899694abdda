using System.Collections.Concurrent;
using System.Text;
using static KvCoordination.Tests.Support.ActorSystems;

namespace KvCoordination.Tests;

/// <summary>What Akka asks of every lease.</summary>
[Collection(nameof(SharedRing))]
public sealed class ContractTests(SharedRing ring) : IAsyncLifetime
{
    private readonly ActorSystems _systems = new();
    private readonly ConcurrentQueue<Exception> _losses = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _systems.DisposeAsync();

    [Fact]
    public async Task One_owner_holds_it_while_a_node_is_killed_and_the_next_gets_a_higher_token()
    {
        await ring.Cluster.StartStopped();
        var (first, second) = (NewLease("first"), NewLease("second"));
        Assert.Equal((false, null), (first.CheckLease(), first.FencingToken));
        Assert.True(await first.Acquire(_losses.Enqueue));
        var token = first.FencingToken;

        await ring.KillNode();
        await Renewals.WaitFor(ring.Client, first.Key, 3);

        Assert.False(await second.Acquire());
        Assert.Equal((true, token, false), (first.CheckLease(), first.FencingToken, second.CheckLease()));
        var release = first.Release();
        Assert.Equal((false, null), (first.CheckLease(), first.FencingToken));
        Assert.True(await release);
        Assert.True(await second.Acquire());
        Assert.True(second.FencingToken > token);
        Assert.Empty(_losses);
    }

    [Fact]
    public async Task Its_fence_holds_until_it_is_released()
    {
        var lease = NewLease();
        Assert.True(await lease.Acquire());
        var fence = lease.Fence!;
        Assert.True(fence.Condition!.IsMetBy(await ring.Client.GetAsync(fence.Key)));

        Assert.True(await lease.Release());
        Assert.Null(lease.Fence);

        Assert.True(await lease.Acquire());
        Assert.False(fence.Condition.IsMetBy(await ring.Client.GetAsync(fence.Key)));
    }

    [Fact]
    public async Task Its_key_is_the_prefix_and_its_name_and_names_the_owner()
    {
        Assert.True(await NewLease("shop@host:1").Acquire());

        var entry = await ring.Client.GetAsync(_systems.Prefix + "printer");
        Assert.StartsWith("shop@host:1 ", Encoding.UTF8.GetString(entry!.Value));
    }

    [Fact]
    public async Task Of_contenders_at_one_moment_exactly_one_wins_even_if_they_have_one_name()
    {
        var leases = Enumerable.Range(0, 4).Select(_ => NewLease()).ToList();

        Assert.Single(await Task.WhenAll(leases.Select(lease => lease.Acquire())), won => won);
        Assert.Single(leases, lease => lease.CheckLease());
    }

    [Fact]
    public async Task Its_holder_may_acquire_it_again_and_one_release_frees_it()
    {
        var lease = NewLease();

        Assert.All(await Task.WhenAll(lease.Acquire(), lease.Acquire(), lease.Acquire()), Assert.True);
        var token = lease.FencingToken;
        Assert.True(await lease.Acquire());
        Assert.Equal(token, lease.FencingToken);
        Assert.True(await lease.Release());
        Assert.Null(await ring.Client.GetAsync(lease.Key));
    }

    [Fact]
    public async Task A_holder_that_releases_and_asks_again_gives_way_to_one_that_retries()
    {
        var (eager, patient) = (NewLease("eager"), NewLease("patient"));
        Assert.True(await eager.Acquire());

        // The other asks only while the lease is held, so it can never win by luck.
        await Eventually.Holds(
            async () =>
            {
                Assert.False(await patient.Acquire());
                Assert.True(await eager.Release());
                return !await eager.Acquire();
            },
            "the holder gives way");

        Assert.True(await patient.Acquire());
    }

    [Fact]
    public async Task Releasing_what_is_not_held_succeeds_and_leaves_the_holder_alone()
    {
        var (holder, other) = (NewLease(), NewLease());
        Assert.True(await holder.Acquire());

        Assert.True(await other.Release());

        Assert.False(await other.Acquire());
    }

    [Fact]
    public async Task Calls_that_nobody_waits_for_take_effect_in_their_order()
    {
        var lease = NewLease();
        Assert.True(await lease.Acquire(_losses.Enqueue));
        var token = lease.FencingToken;

        // As a shard that stops, and is started again for the next message.
        Assert.All(await Task.WhenAll(lease.Release(), lease.Acquire(_losses.Enqueue)), Assert.True);
        Assert.True(lease.FencingToken > token);

        await Task.WhenAll(Enumerable.Range(0, 20).Select(i => i % 2 == 0 ? lease.Acquire() : lease.Release()));
        Assert.False(lease.CheckLease());
        Assert.Null(await ring.Client.GetAsync(lease.Key));
        Assert.Empty(_losses);
    }

    [Fact]
    public async Task A_loss_calls_the_latest_callback_once_and_the_lease_can_be_acquired_again()
    {
        var lease = NewLease();
        var replaced = new ConcurrentQueue<Exception>();
        Assert.True(await lease.Acquire(replaced.Enqueue));
        Assert.True(await lease.Acquire(_losses.Enqueue));
        Assert.True(await lease.Acquire());
        var token = lease.FencingToken;

        await ring.Client.DeleteAsync(lease.Key);
        await Eventually.Holds(() => !_losses.IsEmpty, "the callback is called");

        Assert.False(lease.CheckLease());
        Assert.True(await lease.Acquire());
        Assert.True(lease.FencingToken > token);
        await ring.Client.DeleteAsync(lease.Key);
        await Eventually.Holds(() => !lease.CheckLease(), "the lease is lost again");
        Assert.True(await lease.Release());
        Assert.Contains(lease.Key, Assert.IsType<LeaseException>(Assert.Single(_losses)).Message);
        Assert.Empty(replaced);
    }

    [Fact]
    public async Task A_callback_may_use_the_lease_and_may_throw()
    {
        var lease = NewLease();
        var again = new TaskCompletionSource<Task<bool>>();
        Assert.True(await lease.Acquire(_ =>
        {
            again.SetResult(lease.Acquire());
            throw new InvalidOperationException("The callback has a bug.");
        }));

        await ring.Client.DeleteAsync(lease.Key);

        Assert.True(await again.Task.Unwrap().WaitAsync(Eventually.Patience));
    }

    [Fact]
    public async Task A_callback_that_waits_for_the_lease_and_then_blocks_holds_up_no_call()
    {
        var lease = NewLease();
        var end = new ManualResetEventSlim();
        var isAgain = false;
        Assert.True(await lease.Acquire(_ =>
        {
            isAgain = lease.Release().Result && lease.Acquire().Result;
            end.Wait();
        }));

        await ring.Client.DeleteAsync(lease.Key);
        await Eventually.Holds(() => isAgain, "the callback has acquired the lease");

        Assert.True(await lease.Release());
        Assert.Null(await ring.Client.GetAsync(lease.Key));
        end.Set();
    }

    [Fact]
    public async Task Termination_finishes_the_releases_and_leaves_what_is_held_to_expire()
    {
        using var link = new RingLink(ring.Urls);
        var system = _systems.Start(link.Urls);
        var (released, kept) = (LeaseOf(system, name: "released"), LeaseOf(system, name: "kept"));
        Assert.True(await released.Acquire());
        Assert.True(await kept.Acquire(_losses.Enqueue));
        CoordinatedShutdown.Get(system).AddTask(CoordinatedShutdown.PhaseClusterShutdown, "heal", () =>
        {
            link.Heal();
            return Task.FromResult(Akka.Done.Instance);
        });

        link.Cut();
        var release = released.Release();
        await system.Terminate();

        Assert.True(release.IsCompletedSuccessfully);
        Assert.Null(await ring.Client.GetAsync(released.Key));
        Assert.NotNull(await ring.Client.GetAsync(kept.Key));
        await Eventually.Holds(() => !_losses.IsEmpty, "the holder is told");
        Assert.Contains("has terminated", (await Assert.ThrowsAsync<LeaseException>(kept.Acquire)).Message);
    }

    private AkkaKvLease NewLease(string owner = "owner") => LeaseOf(_systems.Start(ring.Urls), owner);
}
