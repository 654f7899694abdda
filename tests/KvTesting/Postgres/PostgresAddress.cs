using KvTesting.Network;
using KvTesting.Processes;

namespace KvTesting.Postgres;

/// <summary>Stands for a DNS name or a Service: when it leads elsewhere, open connections stay behind.</summary>
public sealed class PostgresAddress : IDisposable
{
    private readonly int _port = FreePorts.Next();
    private readonly SlowRelay _relay;

    public PostgresAddress(PostgresServer server) => _relay = new SlowRelay(_port, server.Port);

    public string ConnectionString => $"Host=127.0.0.1;Port={_port};Username=kv;Database=postgres";

    public void LeadTo(PostgresServer server) => _relay.Target = server.Port;

    public void Dispose() => _relay.Dispose();
}
