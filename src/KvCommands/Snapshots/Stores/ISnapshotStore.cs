namespace KvCommands.Snapshots.Stores;

/// <summary>
/// Holds a folder of files for each snapshot. Calls block, as the targets of an export and the inputs of an import do.
/// They fail with an <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/> that names the path.
/// </summary>
internal interface ISnapshotStore : IDisposable
{
    /// <summary>Its path or URL, for messages.</summary>
    string Name { get; }

    /// <summary>Whether an attempt to write or delete may take effect after its call has returned or failed.</summary>
    bool MayApplyLate { get; }

    string PathOf(string id, string file);

    /// <exception cref="DirectoryNotFoundException">The store is a folder that does not exist.</exception>
    IReadOnlyList<string> Folders();

    /// <returns>None if there is no such folder.</returns>
    IReadOnlyList<StoredFile> Files(string id);

    /// <param name="limit">A larger file is not read.</param>
    /// <returns>Null if there is no such file.</returns>
    FileContent? Read(string id, string file, long limit);

    /// <summary>The file appears whole or not at all, and is durable on return.</summary>
    /// <exception cref="StoreFailure">At least if the store is full.</exception>
    void Write(string id, string file, ArraySegment<byte> content);

    /// <summary>Deletes a file durably, if it exists. A folder goes with its last file.</summary>
    Removal Delete(string id, string file);

    /// <summary>Tries a small file, so that no large upload begins which could never be read back.</summary>
    /// <exception cref="CredentialsRefused">Only other credentials, or more permissions, can help.</exception>
    void RequireAccess()
    {
    }
}

/// <param name="Bytes">Empty if the size exceeds the reader's limit.</param>
internal sealed record FileContent(long Size, byte[] Bytes);

internal enum Removal
{
    Deleted,

    /// <summary>A versioned bucket has put a delete marker before the file, and keeps its versions.</summary>
    Hidden,
}
