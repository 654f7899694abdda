using KvPlatform;

namespace KvNode.Storage.Segments;

/// <summary>Turns an error of the journal's files into one that says what to do.</summary>
internal static class SegmentFailure
{
    /// <returns>Null if the exception says so already, or has another cause than the files.</returns>
    public static EntryTableException? Of(Exception cause, string folder) => cause switch
    {
        EntryTableException => null,
        InvalidDataException => new TableDamagedException(cause.Message, cause),
        IOException failure when DiskSpace.WasLacking(failure) =>
            new($"cannot use {folder}: {DiskShortage.Describe(folder)}", cause),
        _ when cause is UnauthorizedAccessException || ReadOnlyDisk.Caused(cause) =>
            Advising("This process needs write permission on the folder and its files", cause, folder),
        IOException => Advising("Check the disk and the system log", cause, folder),
        _ => null,
    };

    private static EntryTableException Advising(string advice, Exception cause, string folder) =>
        new($"cannot use {folder}: {cause.Message.TrimEnd('.')}. {advice}", cause);
}
