using Akka.Configuration;
using KvTesting.Releases;

namespace KvCoordination.Tests;

[Collection(nameof(SharedRing))]
public sealed class ReleasedLeaseTests(SharedRing ring)
{
    [Fact]
    public async Task A_lease_of_the_released_package_excludes_today_s_until_it_is_gone()
    {
        await using var systems = new ActorSystems();
        await ReleasedEntries.Store(ring.Client, "akka/leases/");
        var config = ConfigurationFactory.ParseString(
            $$"""
            akka { loglevel = OFF, stdout-loglevel = OFF }
            akka.coordination.lease.kv { nodes = "{{ring.Urls[1]}}", lease-operation-timeout = 30s }
            """);
        var lease = ActorSystems.LeaseOf(systems.Start(config.WithFallback(AkkaKvLease.DefaultConfig)), owner: "shop");

        Assert.False(await lease.Acquire());

        await ring.Client.DeleteAsync("akka/leases/printer");
        Assert.True(await lease.Acquire());
    }

    [Fact]
    public void Every_released_key_and_the_class_that_it_names_are_still_there()
    {
        var released = ConfigurationFactory.ParseString(File.ReadAllText($"{ReleasedEntries.Folder}/lease.conf"))
            .GetConfig(AkkaKvLease.ConfigPath);
        var today = AkkaKvLease.DefaultConfig.GetConfig(AkkaKvLease.ConfigPath);

        Assert.Empty(released.Root.GetObject().Items.Keys.Except(today.Root.GetObject().Items.Keys));
        Assert.Equal(typeof(AkkaKvLease), Type.GetType(released.GetString("lease-class")));
    }
}
