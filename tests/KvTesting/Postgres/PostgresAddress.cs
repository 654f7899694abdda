using KvTesting.Network;
using KvTesting.Processes;

namespace KvTesting.Postgres;

/// <summary>Stands for a DNS name or a Service: when it leads elsewhere, open connections stay behind.</summary>
public sealed class PostgresAddress : IDisposable
{
    private readonly int _port = FreePorts.Next();
    private readonly TcpProxy _proxy;
    private volatile int _target;

    public PostgresAddress(PostgresServer server)
    {
        LeadTo(server);
        _proxy = new TcpProxy(() => new(_target), _port);
    }

    public string ConnectionString => $"Host=127.0.0.1;Port={_port};Username=kv;Database=postgres";

    public void LeadTo(PostgresServer server) => _target = server.Port;

    public void Dispose() => _proxy.Dispose();
}
