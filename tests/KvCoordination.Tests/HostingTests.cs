using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace KvCoordination.Tests;

[Collection(nameof(SharedRing))]
public sealed class HostingTests(SharedRing ring)
{
    private const string Quick = """
        akka { loglevel = OFF, stdout-loglevel = OFF }
        akka.cluster { gossip-interval = 100ms, leader-actions-interval = 100ms, periodic-tasks-initial-delay = 100ms }
        akka.cluster.sharding.retry-interval = 200ms
        """;

    [Fact]
    public async Task One_option_serves_a_singleton_a_shard_region_and_the_split_brain_resolver()
    {
        var lease = new AkkaKvLeaseOption { Nodes = [.. ring.Urls.Select(url => $"{url}")], Prefix = "${a} \"b\"/" };
        var runs = new Runs();
        var extractor = HashCodeMessageExtractor.Create(1, _ => "cart-1");
        var cart = new Runs().Of("cart", _ => null);
        using var host = new HostBuilder().ConfigureServices(services => services.AddAkka("shop", akka => akka
            .AddHocon(Quick, HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", 0)
            .WithKvLease(lease)
            .WithClustering(new() { SplitBrainResolver = new LeaseMajorityOption { LeaseImplementation = lease } })
            .WithSingleton<Runs>("billing", runs.Of("host", _ => null), new() { LeaseImplementation = lease })
            .WithShardRegion<ShardRegion>("cart", _ => cart, extractor, new() { LeaseImplementation = lease })))
            .Build();
        await host.StartAsync();
        var system = host.Services.GetRequiredService<ActorSystem>();
        var cluster = Akka.Cluster.Cluster.Get(system);
        cluster.Join(cluster.SelfAddress);

        await runs.UntilRunningOn("host");
        await ActorRegistry.For(system).Get<ShardRegion>().Ask<string>("where?", Eventually.Patience);
        var path = system.Settings.Config
            .GetString("akka.cluster.split-brain-resolver.lease-majority.lease-implementation");
        var resolver = LeaseProvider.Get(system).GetLease("shop-akka-sbr", path, cluster.SelfAddress.HostPort());
        Assert.True(await resolver.Acquire());

        string[] names = ["shop-akka-sbr", "shop-shard-cart-0", "shop-singleton-akka://shop/user/billing"];
        foreach (var name in names)
            Assert.NotNull(await ring.Client.GetAsync(lease.Prefix + name));
        await host.StopAsync();
    }

    [Theory]
    [InlineData("")]
    [InlineData("off")]
    [InlineData(@"C:\new\ü😀\u0041\")]
    [InlineData("http://[::1]:80/#${HOME}")]
    [InlineData("\"\"\"\n} x =\t[1]")]
    public void Text_stays_text(string text)
    {
        var config = SectionOf(new() { Nodes = [text], ApiKey = text, CertificateAuthorityFile = text, Prefix = text });

        Assert.All(
            ["nodes", "api-key", "certificate-authority-file", "prefix"],
            key => Assert.Equal(text, config.GetString(key)));
    }

    [Fact]
    public void What_is_set_overrides_HOCON_and_the_rest_stays()
    {
        var config = SectionOf(new()
        {
            HeartbeatTimeout = TimeSpan.FromDays(1),
            HeartbeatInterval = TimeSpan.FromSeconds(1.5),
            SafetyMargin = TimeSpan.Zero,
            LeaseOperationTimeout = TimeSpan.FromSeconds(2),
        });

        string[] times = ["heartbeat-timeout", "heartbeat-interval", "safety-margin", "lease-operation-timeout"];
        Assert.Equal([86_400, 1.5, 0, 2], times.Select(key => config.GetTimeSpan(key).TotalSeconds));
        Assert.Equal(("former", "akka/leases/"), (config.GetString("api-key"), config.GetString("prefix")));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void A_new_ring_is_followed_only_on_request(bool? option, bool follows) =>
        Assert.Equal(follows, SectionOf(new() { FollowNewRing = option }).GetBoolean("follow-new-ring", !follows));

    [Fact]
    public void What_HOCON_would_misread_is_refused()
    {
        Assert.Null(ConfigurationFactory.ParseString("a = \"null\"").GetString("a"));
        Assert.Throws<ConfigurationException>(() => SectionOf(new() { Prefix = "null" }));
        Assert.Throws<ConfigurationException>(() => SectionOf(new() { SafetyMargin = TimeSpan.FromSeconds(-1) }));
        Assert.Throws<ConfigurationException>(() => SectionOf(new() { Prefix = "a " }));
        Assert.Throws<ArgumentNullException>(() => SectionOf(new() { Nodes = [null!] }));
    }

    private static Config SectionOf(AkkaKvLeaseOption option) =>
        new AkkaConfigurationBuilder(new ServiceCollection(), "shop")
            .AddHocon("akka.coordination.lease.kv { api-key = former, safety-margin = 9s }", HoconAddMode.Prepend)
            .WithKvLease(option).Configuration.Value.GetConfig(option.ConfigPath);
}
