using Akka.Kv.Client;

namespace KvCluster.Tests.Diagnosis;

/// <summary>A secured ring with an API key for each tenant, and limits that a few clients can reach.</summary>
public sealed class TenantRing : RingFixture
{
    public const int MaxWatches = 8;

    private readonly Dictionary<string, string> _keys;

    public TenantRing()
        : base(new()
        {
            Nodes = 3,
            IsSecure = true,
            JoinsCluster = false,
            CanSlowDisks = true,
            Settings = ["kv.http.max-in-flight=16", $"kv.watch.max-open={MaxWatches}"],
        })
    {
        string[] tenants = ["shop", "import", "reports", "leaky"];
        _keys = tenants.ToDictionary(name => name, name => Cluster.Secure!.AddKey(name, $"write = [\"{name}/\"]"));
    }

    /// <summary>A client of the first node.</summary>
    internal HttpClient As(string tenant)
    {
        var http = Cluster.Secure!.Client(_keys[tenant]);
        http.BaseAddress = Urls[0];
        return http;
    }

    /// <summary>Likewise.</summary>
    internal KvClient ClientOf(string tenant) => new(new KvClientOptions
    {
        ApiKey = _keys[tenant],
        CertificateAuthorityFile = Cluster.Secure!.CaFile,
        Timeout = Eventually.Patience,
    }.WithNodes(Urls[0].AbsoluteUri));

    /// <summary>Runs <c>pbm kv</c> as an admin on the second node, which must get the facts from the first.</summary>
    internal async Task<string> Kv(params string[] command)
    {
        var secure = Cluster.Secure!;
        using var pbm = new ChildProcess(
            [KvNodeBinary.Pbm, $"127.0.0.1:{Cluster[1].PbmPort}", "kv", .. command],
            new Dictionary<string, string> { ["KV_API_KEY"] = secure.AdminKey, ["KV_CA"] = secure.CaFile });
        await pbm.WaitForExit(Eventually.Patience);
        Assert.True(pbm.ExitCode == 0, pbm.Output);
        return pbm.StandardOutput;
    }
}
