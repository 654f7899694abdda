namespace KvNode.Storage.Journals;

/// <summary>
/// The journal of a data folder at one moment, read without its plugin. Each member throws an
/// <see cref="EntryTableException"/> if it is damaged or cannot be read.
/// </summary>
internal interface IJournalSnapshot : IDisposable
{
    /// <summary>The persistence ids with <see cref="JournalName.Prefix"/> that have or have had events in it.</summary>
    IReadOnlyList<string> Names();

    /// <summary>The events after this one that are not deleted, in order.</summary>
    IEnumerable<(long SequenceNr, EntryGroup Group)> Events(string journal, long after);

    /// <summary>The number of the last event, counting deleted ones; 0 if there never was one.</summary>
    long Highest(string journal);
}
