using KvNode.Hosting;
using KvNode.Storage.Postgres;
using Npgsql;

namespace KvNode.Tests.Hosting;

public sealed class DatabaseSettingsTests
{
    private const string Key = "kv.storage.postgres.connection-string";

    [Theory]
    [InlineData("a;b")]
    [InlineData("a'b\"c")]
    [InlineData(" \\a\\ ${HOME} #b // %41 {c} = ü ")]
    public void A_password_gets_to_the_database_as_it_is(string password)
    {
        var connection = new NpgsqlConnectionStringBuilder { Host = "db", Password = password }.ConnectionString;
        var settings = Read(connection);

        var journal = AkkaLayer.For(settings).GetString("akka.persistence.journal.sql.connection-string");

        Assert.Equal(password, new NpgsqlConnectionStringBuilder(settings.Database.ConnectionString).Password);
        Assert.Equal(password, new NpgsqlConnectionStringBuilder(PostgresJournalPool.Tuned(journal)).Password);
    }

    [Theory]
    [InlineData("Host=db;Password=hush;hush")]
    [InlineData("Host=db;Password='hush")]
    [InlineData("Host=db;Port=hush")]
    [InlineData("Host=db;hush=1")]
    [InlineData("hush")]
    public void A_malformed_connection_string_is_refused_without_quoting_it(string connection)
    {
        var error = Assert.Throws<SettingsException>(() => Read(connection)).Message;

        Assert.Contains($"{Key} is not a valid Npgsql connection string", error);
        Assert.DoesNotContain("hush", error);
    }

    private static NodeSettings Read(string connection) => NodeSettings.Read(
        ConfigLayers.Load([], ["kv.storage.provider=postgres", $"{Key}={ConfigLayers.Quote(connection)}"]));
}
