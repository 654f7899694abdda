using KvMessages;
using KvNode.Storage.Postgres;
using KvTesting.Postgres;

namespace KvNode.Tests.Storage.Postgres;

[Needs(Need.Postgres)]
public sealed class PostgresCompressionTests : IDisposable
{
    private readonly PostgresServer _server = new();

    public void Dispose() => _server.Dispose();

    [Theory]
    [InlineData("SELECT 1", "lz4")]
    [InlineData("ALTER ROLE node SET default_toast_compression = pglz", "pglz")]
    [InlineData("REVOKE SELECT ON pg_settings FROM PUBLIC", "pglz")]
    public void A_large_value_gets_LZ4_unless_the_operator_has_chosen_or_hides_the_settings(string setup, string method)
    {
        _server.Sql("CREATE ROLE node LOGIN; GRANT CREATE ON DATABASE postgres TO node");
        _server.Sql(setup);
        using var table = PostgresEntryTable.Open(new(_server.ConnectionString + ";Username=node", "entries"));
        using var writer = table.OpenWriter();

        writer.Merge([Entry.Put(Key.Of("large"), Version.Of(1, 0, 0), new byte[10_000])]);
        writer.Sync();

        Assert.Equal(method, _server.Sql("SELECT pg_column_compression(stored) FROM entries.entry"));
    }
}
