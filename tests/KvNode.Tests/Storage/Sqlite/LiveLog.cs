namespace KvNode.Tests.Storage.Sqlite;

internal static class LiveLog
{
    /// <summary>Reads the log of an open database. Windows refuses <c>File.ReadAllBytes</c> beside a writer.</summary>
    public static byte[] Of(string database)
    {
        using var log = File.Open(database + "-wal", FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var bytes = new byte[log.Length];
        log.ReadExactly(bytes);
        return bytes;
    }
}
