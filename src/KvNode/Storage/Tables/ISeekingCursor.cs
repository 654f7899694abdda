namespace KvNode.Storage.Tables;

/// <summary>A scan that can pass rows for less than it costs to read them.</summary>
internal interface ISeekingCursor : IEntryCursor
{
    /// <summary>Goes on with the first row at or above a key, which is not below any row that was read.</summary>
    void Seek(Key key);

    /// <summary>
    /// Passes tombstones that come next: any number of them, also none. It passes none of the
    /// <see cref="HiddenKeys"/>, since a client's range ends at the first of those.
    /// </summary>
    /// <param name="most">The most work to do, in rows read.</param>
    /// <param name="partitions">Gets the partition of each, and perhaps others.</param>
    /// <returns>The work that was done, and the last tombstone that was passed.</returns>
    (int Count, Entry? Last) PassTombstones(int most, PartitionSet partitions) => (0, null);
}
