using KvBench.Clients;

namespace KvBench.Comparison;

/// <summary>A cluster of etcd. Its leader takes the load, which saves each request a hop.</summary>
internal sealed class EtcdSide(IReadOnlyList<Server> members) : Side("etcd", members)
{
    private Server? _leader;

    /// <summary>It compiles nothing at run time, and keeps up to 100,000 writes in memory, however large.</summary>
    public override double WarmUpShare => 0.25;

    private Uri Leader => _leader?.Url ?? throw new InvalidOperationException("etcd's leader is not known yet");

    public override StoreClient Connect() => new EtcdClient(Leader);

    /// <summary>Drops the old revisions, which would otherwise slow etcd down and fill its quota.</summary>
    public override void Tidy()
    {
        using var client = new EtcdClient(Leader);
        if ((client.Ask(Probe).Failure ?? client.Compact().Failure) is { } failure)
            throw new InvalidOperationException($"etcd could not be compacted: {failure}");
    }

    /// <summary>Also finds the leader, which a pause may have changed.</summary>
    protected override async Task<Answer> Check()
    {
        if (ProbeAll(member => new EtcdClient(member)) is { Failure: not null } failed)
            return failed;
        foreach (var member in Servers)
        {
            if (await member.Metric("etcd_server_is_leader") == 0)
                continue;
            _leader = member;
            return Answer.Success;
        }

        return new Answer("no member is the leader");
    }
}
