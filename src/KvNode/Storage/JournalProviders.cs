using LinqToDB;
using LinqToDB.DataProvider;
using LinqToDB.DataProvider.PostgreSQL;
using LinqToDB.DataProvider.SQLite;
using LinqToDB.Internal.DataProvider.PostgreSQL;
using LinqToDB.Internal.DataProvider.SQLite;
using LinqToDB.Internal.SqlProvider;
using LinqToDB.Internal.SqlQuery;
using LinqToDB.Mapping;

namespace KvNode.Storage;

/// <summary>
/// Linq2db's data providers, except that they write the text of an INSERT once. Linq2db writes a statement anew at each
/// run if a parameter may be null, since that changes comparisons. An INSERT of values compares nothing, and rewriting
/// it is a third of the plugin's work for an event.
/// </summary>
internal static class JournalProviders
{
    /// <returns>Null for the providers that the node does not choose by itself.</returns>
    public static IDataProvider? Named(string name) => name switch
    {
        ProviderName.SQLiteMS => new ForSqlite(),
        ProviderName.PostgreSQL15 => new ForPostgres(),
        _ => null,
    };

    private static bool InsertsValues(SqlStatement statement) =>
        statement is SqlInsertStatement { SelectQuery.From.Tables.Count: 0 };

    private sealed class ForSqlite() : SQLiteDataProvider(ProviderName.SQLiteMS, SQLiteProvider.Microsoft)
    {
        public override ISqlOptimizer GetSqlOptimizer(DataOptions dataOptions) => new Optimizer(SqlProviderFlags);

        private sealed class Optimizer(SqlProviderFlags flags) : SQLiteSqlOptimizer(flags), ISqlOptimizer
        {
            bool ISqlOptimizer.IsParameterDependent(
                NullabilityContext nulls, MappingSchema schema, SqlStatement statement, DataOptions options) =>
                !InsertsValues(statement) && IsParameterDependent(nulls, schema, statement, options);
        }
    }

    private sealed class ForPostgres() : PostgreSQLDataProvider(PostgreSQLVersion.v15)
    {
        public override ISqlOptimizer GetSqlOptimizer(DataOptions dataOptions) => new Optimizer(SqlProviderFlags);

        private sealed class Optimizer(SqlProviderFlags flags) : PostgreSQLSqlOptimizer(flags), ISqlOptimizer
        {
            bool ISqlOptimizer.IsParameterDependent(
                NullabilityContext nulls, MappingSchema schema, SqlStatement statement, DataOptions options) =>
                !InsertsValues(statement) && IsParameterDependent(nulls, schema, statement, options);
        }
    }
}
