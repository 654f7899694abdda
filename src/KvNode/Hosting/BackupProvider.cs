namespace KvNode.Hosting;

/// <summary>Checks that all data is in the data folder; a database server has its own backup tools.</summary>
internal static class BackupProvider
{
    /// <inheritdoc cref="Check(NodeSettings)"/>
    public static void Check(NodeSettings settings, RestoreSource source)
    {
        if (source.Snapshots is { IsCertain: true } && settings.Database is { IsPostgres: true } or { Class: not null })
        {
            throw new SettingsException(
                "--restore loads a snapshot only with kv.storage.provider = sqlite. Start the ring without it, and run "
                + "'akka-kv snapshot restore'");
        }

        Check(settings);
    }

    /// <exception cref="SettingsException">The node's data is not in its data folder.</exception>
    public static void Check(NodeSettings settings)
    {
        if (settings.Database.IsPostgres)
        {
            throw new SettingsException(
                "kv.storage.provider = postgres: back up and restore the node's schema with pg_dump and pg_restore, or "
                + "the server with pg_basebackup, and keep the data folder");
        }

        if (settings.Database.Class is { } type)
            throw new SettingsException(
                $"kv.storage.provider = {type}: cannot back up or restore a custom storage provider");

        if (JournalChoice.OwnJournalKey(settings) is { } key)
        {
            throw new SettingsException(
                $"{key} = {Secrets.Masked(key, settings.Config.GetString(key, ""))}: the journal is outside the data "
                + "folder, so backup and restore cannot include it");
        }
    }
}
