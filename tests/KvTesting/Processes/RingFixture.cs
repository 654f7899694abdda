using Akka.Kv.Client;

namespace KvTesting.Processes;

/// <summary>
/// A ring that several tests share, and a client for it. Each project derives its own, since xUnit looks for the
/// definition of a collection only in the assembly of its tests.
/// </summary>
public abstract class RingFixture : IAsyncLifetime
{
    protected RingFixture(RingOptions? options = null)
    {
        Cluster = new(options ?? new RingOptions());
        Client = new(Options());
    }

    public Cluster Cluster { get; }

    public KvClient Client { get; }

    public IReadOnlyList<Uri> Urls => [.. Cluster.Nodes.Select(Cluster.UrlOf)];

    /// <summary>Gives a client all nodes, every permission, and enough time for a busy machine.</summary>
    public void Configure(KvClientOptions options)
    {
        options.WithNodes(Urls.Select(url => url.AbsoluteUri));
        options.ApiKey = Cluster.Secure?.AdminKey;
        options.CertificateAuthorityFile = Cluster.Secure?.CaFile;
        options.Timeout = Eventually.Patience;
        options.AttemptTimeout = Eventually.Patience / 2;
    }

    public KvClientOptions Options()
    {
        var options = new KvClientOptions();
        Configure(options);
        return options;
    }

    /// <summary>Waits until each node has served a conditional write: a cold one may miss a deadline.</summary>
    public async Task WaitUntilServing()
    {
        using var http = Cluster.NewHttpClient();
        http.DefaultRequestHeaders.Add("If-None-Match", "*");
        foreach (var url in Urls)
        {
            await Eventually.Holds(
                () => http.DeleteAsync(new Uri(url, $"/v0/entity?id=nothing-{url.Port}")),
                answer => answer.IsSuccessStatusCode, $"a conditional write through {url}", Eventually.Patience);
        }
    }

    public virtual async Task InitializeAsync()
    {
        await Cluster.StartStopped();
        await WaitUntilServing();
    }

    public virtual Task DisposeAsync()
    {
        Client.Dispose();
        Cluster.Dispose();
        return Task.CompletedTask;
    }
}
