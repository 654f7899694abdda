using KvPlatform;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>Translates RocksDB's exceptions, whose messages begin with the status code, into the store's.</summary>
internal static class RocksFailure
{
    /// <summary>What to do about a state that cannot be opened, or has lost something.</summary>
    public const string Cure = Remedies.Restore;

    /// <summary>Translates a failure to open or read.</summary>
    /// <param name="target">Another folder that the failure may name.</param>
    public static EntryTableException Of(string place, RocksDbException failure, string? target = null)
    {
        var text = RocksText.FixPath(RocksText.FixPath(failure.Message, target ?? ""), place);
        return IsDamage(failure) || Is(failure, "No such file")
            ? new TableDamagedException($"{place} is damaged: {text}. {Cure}", failure)
            : new EntryTableException(Describe(place, text, target), failure);
    }

    /// <summary>
    /// Translates a failure to write. RocksDB resumes by itself once a full disk has space again. After any other I/O
    /// error the disk's contents are unknown, and after corruption RocksDB refuses all writes. Errors that
    /// <see cref="BackgroundErrors"/> has cleared do not get here.
    /// </summary>
    public static EntryTableException OfWrite(string place, RocksDbException failure)
    {
        var text = RocksText.FixPath(failure.Message, place);
        if (IsDamage(failure))
        {
            return new TableStoppedException(
                $"{place} is damaged and accepts no more writes: {text}. The next start sets the damaged "
                + "files aside and salvages all readable rows, which takes as long as a full scan", failure);
        }

        return Is(failure, "IO error") && !IsFull(text)
            ? new SyncFailedException($"cannot write {place}: {text}")
            : new EntryTableException(Describe(place, text), failure);
    }

    public static bool IsDamage(RocksDbException failure) =>
        Is(failure, "Corruption") && !DescriptorShortage.IsNamedIn(failure.Message);

    public static bool IsFull(string message) => message.Contains("No space left", StringComparison.Ordinal);

    private static string Describe(string place, string text, string? target = null) => IsFull(text)
        ? $"cannot write {place} ({text}): {DiskShortage.Describe(target ?? place)}"
        : $"{place}: {text}";

    private static bool Is(RocksDbException failure, string kind) =>
        failure.Message.Contains(kind, StringComparison.Ordinal);
}
