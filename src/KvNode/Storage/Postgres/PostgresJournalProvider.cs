using LinqToDB;
using LinqToDB.DataProvider.PostgreSQL;
using LinqToDB.Internal.DataProvider.PostgreSQL;
using LinqToDB.Internal.SqlProvider;
using LinqToDB.Internal.SqlQuery;
using LinqToDB.Mapping;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Linq2db's data provider, except that it writes the text of an INSERT once. Linq2db writes a statement anew at each
/// run if a parameter may be null, since that changes comparisons. An INSERT of values compares nothing. Rewriting it
/// costs a single caller's PUT a tenth more processor time on its node. With 64 callers the PUTs share their INSERTs,
/// and the cost is too small to measure.
/// </summary>
internal sealed class PostgresJournalProvider() : PostgreSQLDataProvider(PostgreSQLVersion.v15)
{
    public override ISqlOptimizer GetSqlOptimizer(DataOptions dataOptions) => new Optimizer(SqlProviderFlags);

    private sealed class Optimizer(SqlProviderFlags flags) : PostgreSQLSqlOptimizer(flags), ISqlOptimizer
    {
        bool ISqlOptimizer.IsParameterDependent(
            NullabilityContext nulls, MappingSchema schema, SqlStatement statement, DataOptions options) =>
            statement is not SqlInsertStatement { SelectQuery.From.Tables.Count: 0 }
            && IsParameterDependent(nulls, schema, statement, options);
    }
}
