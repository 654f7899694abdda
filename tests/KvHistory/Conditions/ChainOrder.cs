namespace KvHistory.Conditions;

/// <summary>
/// Gives each operation a position in a <see cref="TagChain"/>, and checks that none is before an operation that had
/// ended when it began. Position 2i is state i, and 2i + 1 is a hidden write after it. An operation that finds no value
/// takes the first position that explains it, which leaves the most room for later ones.
/// </summary>
internal sealed class ChainOrder(TagChain chain, IReadOnlyList<Operation> settled)
{
    /// <summary>One for each operation that has gone back, or has seen what cannot have been there.</summary>
    public IEnumerable<string> Objections()
    {
        var ended = new PriorityQueue<(Operation Operation, int Position), long>();
        (Operation? Operation, int Position) last = default;
        foreach (var (operation, state, isSettled) in Steps().OrderBy(step => step.Operation.Start))
        {
            for (; ended.TryPeek(out var before, out _) && before.Operation.Precedes(operation); ended.Dequeue())
                last = before.Position > last.Position ? before : last;
            var position = state is { } index ? 2 * index : FirstAbsence(operation, last.Position);
            if (position is null || position < last.Position || (position == last.Position && operation.MayApply))
                yield return $"{operation} is older than {last.Operation} before it";
            else if (state is { } named && operation.IsConditionFailed && !chain.States[named].MayBeLiveFor(operation))
                yield return $"{operation} names what was no value then: {chain.States[named]}";
            if (isSettled)
                ended.Enqueue((operation, position ?? 0), operation.End);
        }
    }

    /// <summary>An open write that was read has a place too, but it may have taken it after its end.</summary>
    private IEnumerable<(Operation Operation, int? State, bool IsSettled)> Steps()
    {
        foreach (var operation in settled)
            yield return (operation, operation.Version is null ? null : chain.IndexOf(operation), true);
        foreach (var (index, state) in chain.States.Index())
        {
            if (state.Write is { } write && !ReferenceEquals(write, state.Witness))
                yield return (write, index, false);
        }
    }

    private int? FirstAbsence(Operation observer, int least)
    {
        for (var position = least; position < 2 * chain.States.Count; position++)
        {
            var state = chain.States[position / 2];
            if (state.Write is { } write && observer.Precedes(write))
                break;
            if (position % 2 == 0 ? state.MayBeAbsentFor(observer) : chain.MayBeEmptiedAfter(position / 2, observer))
                return position;
        }

        return null;
    }
}
