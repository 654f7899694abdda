using KvNode.Logging;

namespace KvNode.Replica.Partitions;

/// <summary>
/// Tracks the ballots that a partition's replica has promised, open or not: the last one of the most recent keys
/// exactly, the others by an upper bound. Keys with the same hash count as one.
/// </summary>
/// <param name="bound">Any ballot up to this one may have been promised.</param>
/// <param name="capacity">See <see cref="NodeLimits.PromisedBallots"/>.</param>
internal sealed class PromisedBallots(Version bound, int capacity)
{
    /// <summary>A ring buffer, allocated on first use.</summary>
    private ulong[]? _keys;

    private Version[] _ballots = [];
    private int _next;

    /// <summary>False if the replica has promised no ballot of the key above this version.</summary>
    public bool MayBeAbove(Key key, Version version) =>
        bound > version || (IndexOf(key) is var index and >= 0 && _ballots[index] > version);

    public void Add(Key key, Version ballot)
    {
        if (_keys is null)
        {
            _keys = new ulong[capacity];
            _ballots = new Version[capacity];
        }

        var index = IndexOf(key);
        if (index < 0)
        {
            index = _next;
            _next = (_next + 1) % capacity;
            if (_ballots[index] > bound)
            {
                RarePaths.Note(RarePath.BallotEvicted);
                bound = _ballots[index];
            }

            (_keys[index], _ballots[index]) = (key.Hash, ballot);
        }
        else if (ballot > _ballots[index])
        {
            _ballots[index] = ballot;
        }
    }

    private int IndexOf(Key key) => _keys is null ? -1 : Array.IndexOf(_keys, key.Hash);
}
