using System.Data.Common;
using KvNode.Storage.Postgres;
using KvTesting.Postgres;
using LinqToDB;
using LinqToDB.Data;
using LinqToDB.Interceptors;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>These rest on how linq2db caches statements, which an update may change.</summary>
[Needs(Need.Postgres)]
public sealed class PostgresJournalProviderTests
{
    [Fact]
    public void An_insert_is_written_once_and_nulls_are_still_stored_and_compared()
    {
        var statements = new Statements();
        using var journal = new PostgresJournalDatabase(
            ProviderName.PostgreSQL15, PostgresServer.Shared.ConnectionString, isSynced: true, schema: null);
        using var database = new DataConnection(journal.Options.UseInterceptor(statements));
        using var rows = database.CreateTempTable<Row>();
        string?[] tags = [null, "a", null];

        foreach (var tag in tags)
            database.Insert(new Row { Tag = tag });

        var inserts = statements.Texts.FindAll(text => text.StartsWith("INSERT", StringComparison.Ordinal));
        Assert.Equal(3, inserts.Count);
        Assert.All(inserts, text => Assert.Same(inserts[0], text));
        Assert.Equal([2, 1, 2], tags.Select(tag => rows.Count(row => row.Tag == tag)));
    }

    private sealed class Row
    {
        public string? Tag { get; set; }
    }

    private sealed class Statements : CommandInterceptor
    {
        public List<string> Texts { get; } = [];

        public override DbCommand CommandInitialized(CommandEventData eventData, DbCommand command)
        {
            Texts.Add(command.CommandText);
            return command;
        }
    }
}
