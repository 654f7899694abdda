namespace Akka.Kv.Client;

/// <summary>A key or a subfolder of a folder.</summary>
/// <param name="Name">The whole key, or the subfolder's prefix, which ends with the delimiter.</param>
/// <param name="Info">The key's version and expiry; null for a subfolder.</param>
public sealed record KvFolderItem(string Name, KvKeyInfo? Info)
{
    /// <summary>True for a subfolder, false for a key.</summary>
    public bool IsFolder => Info is null;
}
