using KvTesting.Releases;

namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class ReleasedLeaseTests(SharedRing ring)
{
    private const string Key = "leases/printer";

    [Fact]
    public async Task A_lease_of_the_released_client_excludes_even_its_owner_s_namesake_until_it_is_gone()
    {
        await ReleasedEntries.Store(ring.Client, Key);

        Assert.Null(await ring.Client.TryAcquireLeaseAsync(Key, new() { Owner = "shop" }));
        Assert.Equal(ReleasedEntries.All[Key], (await ring.Client.GetAsync(Key))!.Value);

        await ring.Client.DeleteAsync(Key);
        await using var next = await ring.Client.TryAcquireLeaseAsync(Key);
        Assert.NotNull(next);
    }

    [Fact]
    public async Task A_fence_does_not_hold_while_a_namesake_on_the_released_client_has_the_lease()
    {
        await using var lease = await ring.Client.AcquireLeaseAsync("leases/taken", new() { Owner = "shop" });

        await ring.Client.PutAsync("leases/taken", ReleasedEntries.All[Key]);

        Assert.False((await ring.Client.TransactAsync([lease.Fence])).IsApplied);
    }
}
