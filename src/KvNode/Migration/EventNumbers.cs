namespace KvNode.Migration;

/// <summary>
/// Finds lost events in a partition's journal. Sequence numbers count up from 1 and skip only events that the journal
/// refused, so any other number missing after the snapshot is a lost event.
/// </summary>
internal sealed class EventNumbers
{
    private readonly List<(long First, long Last)> _gaps = [];
    private readonly HashSet<long> _refused = [];

    /// <summary>The last sequence number seen; initially 0.</summary>
    public long Last { get; private set; }

    /// <summary>Starts after this event, the last one that the entry table holds.</summary>
    public void Begin(long sequenceNr) => Last = sequenceNr;

    /// <summary>Records the next event found in the journal.</summary>
    public void Add(long sequenceNr)
    {
        if (sequenceNr > Last + 1)
            _gaps.Add((Last + 1, sequenceNr - 1));
        Last = sequenceNr;
    }

    /// <summary>Records a number whose event was refused, and so never existed.</summary>
    public void Refuse(long sequenceNr) => _refused.Add(sequenceNr);

    /// <param name="end">The journal's highest sequence number.</param>
    /// <returns>The first number whose event was lost; null when there is none.</returns>
    public long? FirstLost(long end)
    {
        foreach (var (first, last) in _gaps.Append((Last + 1, end)))
        {
            for (var number = first; number <= last; number++)
            {
                if (!_refused.Contains(number))
                    return number;
            }
        }

        return null;
    }
}
