using KvTesting.Processes;

namespace KvTesting.Postgres;

/// <summary>
/// A PostgreSQL server with data of its own. It ends with the process that has started it, however that ends, and takes
/// its data along.
/// </summary>
public sealed class PostgresServer : IDisposable
{
    private static readonly Lazy<PostgresServer> OfProcess = new(() => new PostgresServer());

    private readonly string _folder;
    private readonly string[] _options;
    private PostgresProcess? _process;
    private bool _isFrozen;

    /// <param name="options">Settings of the server (<c>name=value</c>) that beat those for tests.</param>
    public PostgresServer(params string[] options)
        : this(PostgresProcess.InitializeData(), options)
    {
    }

    private PostgresServer(string folder, string[] options)
    {
        _folder = folder;
        _options = options;
        Start();
    }

    /// <summary>One for all tests of this process; each takes a schema of its own.</summary>
    public static PostgresServer Shared => OfProcess.Value;

    public int Port { get; } = FreePorts.Next();

    public string ConnectionString => $"Host=127.0.0.1;Port={Port};Username=kv;Database=postgres";

    /// <summary>Starts a server that was killed.</summary>
    public void Start() => _process = PostgresProcess.Start(_folder, Port, _options);

    /// <summary>An orderly restart, which loses no commit.</summary>
    public void Restart()
    {
        _process!.ShutDown();
        _process = null;
        Start();
    }

    /// <summary>kill -9 to every process of the server. Its nodes may log failed commits, syncs and flushes.</summary>
    public void Kill()
    {
        NodeErrors.Expect(2302, 2311, 2403);
        _process!.Kill();
        _process.Dispose();
        _process = null;
    }

    /// <summary>Starts a standby that has this server's commits so far, and never gets another.</summary>
    public PostgresServer StartStandby() => new(PostgresProcess.CopyData(Port), _options);

    /// <summary>Makes a standby a primary.</summary>
    public void Promote() => Sql("SELECT pg_promote()");

    /// <summary>Sets <c>default_transaction_read_only</c>, for open connections too.</summary>
    public async Task SetReadOnly(bool isReadOnly)
    {
        var value = isReadOnly ? "on" : "off";
        Sql($"ALTER SYSTEM SET default_transaction_read_only = {value}");
        Sql("SELECT pg_reload_conf()");
        await Eventually.Holds(() => Sql("SHOW default_transaction_read_only") == value, "the server has reloaded");
    }

    /// <summary>Stops every process of the server. Old and new connections stay open, but get no answer.</summary>
    public void Freeze()
    {
        _process!.Freeze();
        _isFrozen = true;
    }

    public void Thaw()
    {
        _process!.Thaw();
        _isFrozen = false;
    }

    /// <returns>The rows as <c>psql</c> prints them, with <c>t</c> for true.</returns>
    public string Sql(string statement) => PostgresProcess.Sql(Port, statement);

    public void Dispose()
    {
        if (_isFrozen)
            _process?.Thaw();
        _process?.Dispose();
        PostgresProcess.DeleteData(_folder);
    }
}
