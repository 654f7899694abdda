using KvNode.Platform;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>Translates RocksDB's exceptions, whose messages begin with the status code, into the store's.</summary>
internal static class RocksFailure
{
    /// <summary>What to do about a state that cannot be opened, or has lost something.</summary>
    public const string Cure = Remedies.Restore;

    /// <summary>Translates a failure to open or read.</summary>
    public static EntryTableException Of(string place, RocksDbException failure) =>
        IsDamage(failure) || Is(failure, "No such file")
            ? new TableDamagedException($"{place} is damaged: {failure.Message}. {Cure}", failure)
            : new EntryTableException(Describe(place, failure), failure);

    /// <summary>
    /// Translates a failure to write. RocksDB resumes by itself once a full disk has space again. After any other I/O
    /// error the disk's contents are unknown, and after corruption RocksDB refuses all writes. Errors that
    /// <see cref="BackgroundErrors"/> has cleared do not get here.
    /// </summary>
    public static EntryTableException OfWrite(string place, RocksDbException failure)
    {
        if (IsDamage(failure))
        {
            return new TableStoppedException(
                $"{place} is damaged and accepts no more writes: {failure.Message}. The next start sets the damaged "
                + "files aside and salvages all readable rows, which takes as long as a full scan", failure);
        }

        return Is(failure, "IO error") && !IsFull(failure.Message)
            ? new SyncFailedException($"cannot write {place}: {failure.Message}")
            : new EntryTableException(Describe(place, failure), failure);
    }

    public static bool IsDamage(RocksDbException failure) =>
        Is(failure, "Corruption") && !DescriptorShortage.IsNamedIn(failure.Message);

    public static bool IsFull(string message) => message.Contains("No space left", StringComparison.Ordinal);

    private static string Describe(string place, RocksDbException failure) => IsFull(failure.Message)
        ? $"cannot write {place}, the disk is full: {failure.Message}. A running node resumes when space is available"
        : $"{place}: {failure.Message}";

    private static bool Is(RocksDbException failure, string kind) =>
        failure.Message.Contains(kind, StringComparison.Ordinal);
}
