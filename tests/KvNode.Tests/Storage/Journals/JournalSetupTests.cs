using KvNode.Storage.Postgres;
using Npgsql;

namespace KvNode.Tests.Storage.Journals;

public sealed class JournalSetupTests
{
    [Fact]
    public void Connections_to_postgres_are_few_and_keep_their_prepared_statements()
    {
        var parts = ConnectionOf("Host=db1;Database=kv");

        Assert.Equal("db1", parts.Host);
        Assert.InRange(parts.MaxPoolSize, 1, 10);
        Assert.True(parts.MaxAutoPrepare > 0);
        Assert.True(parts.NoResetOnClose);
    }

    [Fact]
    public void Settings_in_the_connection_string_are_kept()
    {
        var parts = ConnectionOf("Host=db1;Maximum Pool Size=3;Max Auto Prepare=7");

        Assert.Equal(3, parts.MaxPoolSize);
        Assert.Equal(7, parts.MaxAutoPrepare);
    }

    private static NpgsqlConnectionStringBuilder ConnectionOf(string text) =>
        new(PostgresJournalPool.Tuned(text));
}
