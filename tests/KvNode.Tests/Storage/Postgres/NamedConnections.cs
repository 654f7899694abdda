using KvNode.Storage.Postgres;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>Connections that bear their schema's name, which tells them from those of other tests.</summary>
internal static class NamedConnections
{
    public static PostgresTableSettings Of(PostgresTableSettings settings) =>
        settings with { ConnectionString = $"{settings.ConnectionString};Application Name={settings.Schema}" };

    /// <summary>Terminates those that are open now, and waits for their end.</summary>
    /// <param name="settings">Without the name.</param>
    public static void End(PostgresTableSettings settings)
    {
        using var session = new PostgresSession(settings);
        var backends = session.Text(
            $"SELECT string_agg(pid::text, ',') FROM pg_stat_activity WHERE application_name = '{settings.Schema}'");
        var end = $"SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE pid = ANY('{{{backends}}}')";
        Assert.True(
            SpinWait.SpinUntil(() => session.Text(end) == "0", Eventually.Patience), "the connections have not ended");
    }
}
