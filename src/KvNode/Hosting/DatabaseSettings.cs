using System.Text;
using KvNode.Storage;

namespace KvNode.Hosting;

/// <summary>Selects the node's storage: the keys <c>kv.storage.provider</c> and <c>kv.storage.postgres</c>.</summary>
/// <param name="IsPostgres">True for PostgreSQL, false for files in the node's data folder.</param>
/// <param name="ConnectionString">The PostgreSQL connection string, in Npgsql's format.</param>
/// <param name="Schema">The node's own schema there.</param>
/// <param name="Class">A custom <see cref="INodeStorage"/> that replaces both, or null.</param>
public sealed record DatabaseSettings(bool IsPostgres, string ConnectionString, string Schema, Type? Class = null)
{
    private const string ProviderKey = "kv.storage.provider";

    private const string ConnectionKey = "kv.storage.postgres.connection-string";

    private const string SchemaKey = "kv.storage.postgres.schema";

    /// <summary>PostgreSQL silently truncates names to this many bytes.</summary>
    private const int MaxNameLength = 63;

    internal static DatabaseSettings Read(SettingsReader reader)
    {
        if (reader.Text(ProviderKey) is var provider && provider.Contains(','))
            return new DatabaseSettings(false, "", "", ClassOf(provider, reader));
        var postgres = reader.Choice(ProviderKey, ("sqlite", false), ("postgres", true));
        if (!postgres)
            return new DatabaseSettings(false, "", "");
        var connection = reader.Text(ConnectionKey);
        if (connection.Length == 0)
            reader.Fault(
                ConnectionKey, $"{ConnectionKey} is missing: set it, or the environment variable KV_POSTGRES");
        else if (ConnectionFault.In(connection) is { } fault)
            reader.Fault(ConnectionKey, $"{ConnectionKey} {fault}");
        return new DatabaseSettings(true, connection, SchemaOf(reader));
    }

    private static Type? ClassOf(string name, SettingsReader reader)
    {
        var type = Type.GetType(name);
        if (type is null)
            reader.Fault(ProviderKey, $"{ProviderKey} = {name}: class not found");
        else if (!type.IsAssignableTo(typeof(INodeStorage)) || type.GetConstructor([typeof(NodeSettings)]) is null)
            reader.Fault(
                ProviderKey,
                $"{ProviderKey} = {name}: must be an INodeStorage with a constructor that takes NodeSettings");
        return type;
    }

    private static string SchemaOf(SettingsReader reader)
    {
        var schema = reader.Text(SchemaKey);
        if (schema == "auto")
        {
            var port = reader.Number("kv.node.remote-port", 0, ushort.MaxValue);
            if (port == 0)
                reader.Fault(
                    SchemaKey, $"{SchemaKey} = auto needs a fixed kv.node.remote-port; set one, or name the schema");
            schema = OwnSchema(reader.Text("kv.node.host"), port);
        }

        if (schema.Length == 0 || Encoding.UTF8.GetByteCount(schema) > MaxNameLength)
            reader.Fault(SchemaKey, $"{SchemaKey} = '{schema}': must be 1 to {MaxNameLength} bytes long");
        return schema;
    }

    private static string OwnSchema(string host, int port) =>
        $"kv_{string.Concat(host.Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : '_'))}_{port}";
}
