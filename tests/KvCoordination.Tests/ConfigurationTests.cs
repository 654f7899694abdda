using System.Reflection;
using Akka.Configuration;
using KvTesting.Secure;
using static KvCoordination.Tests.Support.ActorSystems;

namespace KvCoordination.Tests;

[Collection(nameof(SharedRing))]
public sealed class ConfigurationTests(SharedRing ring) : IAsyncLifetime
{
    private static readonly Config Quiet = ConfigurationFactory.ParseString("akka.loglevel = OFF")
        .WithFallback(AkkaKvLease.DefaultConfig);

    private readonly ActorSystems _systems = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _systems.DisposeAsync();

    [Fact]
    public async Task A_section_of_ones_own_needs_only_the_class_and_the_nodes_and_runs_with_the_times_of_Akka()
    {
        var system = _systems.Start($$"""
            akka.loglevel = OFF
            mine {
              lease-class = "Akka.Kv.Coordination.AkkaKvLease, Akka.Kv.Coordination"
              nodes = "{{string.Join(", ", ring.Urls)}}"
            }
            akka.coordination.lease.lease-operation-timeout = 30s
            """);

        var lease = LeaseProvider.Get(system).GetLease("defaults", "mine", "owner");

        Assert.True(await lease.Acquire());
        var expiry = (await ring.Client.GetAsync("akka/leases/defaults"))!.ExpiresAt!.Value;
        Assert.InRange((expiry - DateTimeOffset.UtcNow).TotalSeconds, 60, 121);
    }

    [Theory]
    [InlineData("nodes = \"\"", "nodes is empty")]
    [InlineData("nodes = [\"store:8080\"]", "'store:8080' is not an HTTP URL")]
    [InlineData("safety-margin = 2m", "safety-margin (00:02:00)")]
    [InlineData("heartbeat-timeout = 900ms", "heartbeat-timeout is 00:00:00.9")]
    [InlineData("lease-operation-timeout = 0s", "lease-operation-timeout is 00:00:00")]
    [InlineData("api-key = \"two words\"", "The API key must be")]
    [InlineData("certificate-authority-file = \"missing.pem\"", "'missing.pem'")]
    public void A_wrong_setting_is_named_when_the_lease_is_created(string setting, string message) =>
        Assert.Contains(message, Refusal(() => LeaseOf(_systems.Start(ring.Urls, setting))));

    [Fact]
    public void The_reference_configuration_alone_asks_for_nodes() =>
        Assert.Contains("nodes is empty", Refusal(() => LeaseOf(_systems.Start(Quiet))));

    [Fact]
    public async Task An_emptied_store_grants_a_lease_only_to_a_system_that_follows_a_new_ring()
    {
        using var store = await Cluster.Start(1);
        var staying = _systems.Start([store[0].Url], "lease-operation-timeout = 5s");
        var following = _systems.Start([store[0].Url], "follow-new-ring = on");
        Assert.True(await LeaseOf(following, name: "first").Acquire());
        Assert.False(await LeaseOf(staying, "other", "first").Acquire());

        await store[0].Kill();
        Directory.Delete(store[0].DataFolder, recursive: true);
        await store.Restart(store[0]);

        Assert.True(await LeaseOf(following, name: "second").Acquire());
        await Assert.ThrowsAnyAsync<LeaseException>(() => LeaseOf(staying, "other", "third").Acquire());
    }

    [Fact]
    public async Task A_secured_store_grants_it_to_a_key_that_may_write_under_the_prefix()
    {
        using var secure = new TestSecureFolder();
        var writer = secure.AddKey("writer", $"write = [\"{_systems.Prefix}\"]");
        var reader = secure.AddKey("reader", "read = [\"\"]");
        using var cluster = Cluster.Of(1);
        var port = FreePorts.Next();
        cluster.Launch(cluster[0], "--secure", secure.Path, "--https-port", $"{port}");
        // In HOCON a backslash begins an escape.
        var authority = secure.CaFile.Replace(Path.DirectorySeparatorChar, '/');
        AkkaKvLease With(string key) => LeaseOf(_systems.Start(
            [new($"https://localhost:{port}")],
            $"api-key = \"{key}\"\ncertificate-authority-file = \"{authority}\""));
        await Eventually.Holds(() => cluster[0].Process.Output.Contains("Listening on"), "the node listens");

        Assert.True(await With(writer).Acquire());
        var refusal = await Assert.ThrowsAsync<LeaseException>(With(reader).Acquire);
        Assert.IsType<Akka.Kv.Client.KvRefusedException>(refusal.InnerException);
    }

    private static string Refusal(Func<Lease> create) =>
        Assert.IsType<ConfigurationException>(Assert.Throws<TargetInvocationException>(create).InnerException).Message;
}
