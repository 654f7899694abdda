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
    [InlineData("postgres://kv:hush@db/kv?sslmode=require")]
    [InlineData("Host=db;Password hush;Port=1")]
    [InlineData("Host=db;Password hush=1")]
    [InlineData("hush")]
    public void A_malformed_connection_string_is_refused_without_quoting_it(string connection)
    {
        var error = Assert.Throws<SettingsException>(() => Read(connection)).Message;

        Assert.Contains($"{Key} is not a valid Npgsql connection string", error);
        Assert.DoesNotContain("hush", error);
    }

    [Theory]
    [InlineData("Host=db;Multiplexing=false", "the keyword 'multiplexing'")]
    [InlineData("Host=db;Password=hush;Multiplexing=false", "the keyword 'multiplexing'")]
    [InlineData("Host=db;Pasword=hush;hush=1", "the keyword 'pasword'")]
    [InlineData("Host=db;Password='hush;hush=1';Comand Timeout=5", "the keyword 'comand timeout'")]
    [InlineData("Password=hush;Host=db;Comand Timeout=5", "the keyword 'comand timeout'")]
    [InlineData("Host=db;Password=hush;hush=1", "right after the password")]
    [InlineData("Host=db;PWD = a b;; Hush =1", "right after the password")]
    public void An_unknown_keyword_is_named_unless_it_may_be_a_part_of_the_password(string connection, string said)
    {
        var error = Assert.Throws<SettingsException>(() => Read(connection)).Message;

        Assert.Contains(said, error);
        Assert.DoesNotContain("hush", error, StringComparison.OrdinalIgnoreCase);
    }

    private static NodeSettings Read(string connection) => NodeSettings.Read(
        ConfigLayers.Load([], ["kv.storage.provider=postgres", $"{Key}={ConfigLayers.Quote(connection)}"]));
}
