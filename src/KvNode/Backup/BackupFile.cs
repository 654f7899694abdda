namespace KvNode.Backup;

/// <param name="Name">The path relative to the backup folder.</param>
/// <param name="Size">Bytes.</param>
/// <param name="Sha256">Hexadecimal, lower case, as <c>sha256sum</c> prints it.</param>
internal sealed record BackupFile(string Name, long Size, string Sha256);
