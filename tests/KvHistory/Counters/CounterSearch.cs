using System.Numerics;

namespace KvHistory.Counters;

/// <summary>
/// Searches depth first for an order of the operations of one key that took effect before their end. The other writes
/// enter only where an answer needs them.
/// </summary>
internal sealed class CounterSearch(IReadOnlyList<Operation> operations)
{
    private readonly Operation[] _settled = [.. operations.Where(IsSettled).OrderBy(operation => operation.End)];
    private readonly Operation[] _open = [.. operations.Where(write => write.MayApply && !IsSettled(write))];

    /// <returns>Null if there is an order.</returns>
    public string? Objection(int maxSteps)
    {
        var furthest = new Position(Done: 0, CounterState.Empty);
        var waiting = new Stack<Position>([furthest]);
        var seen = new HashSet<Position>();
        while (seen.Count <= maxSteps && waiting.TryPop(out var position))
        {
            if (!seen.Add(position))
                continue;
            if (position.FirstLeft == _settled.Length)
                return null;
            furthest = position.FirstLeft > furthest.FirstLeft ? position : furthest;
            foreach (var next in Enumerable.Reverse(After(position)))
                waiting.Push(next);
        }

        var stuck = _settled[furthest.FirstLeft];
        var verdict = waiting.Count == 0 ? "no order explains" : $"no order found in {maxSteps} steps explains";
        return $"{stuck.Key}: {verdict} {stuck}, after {furthest.State}";
    }

    private static bool IsSettled(Operation operation) => operation is { IsDecided: true, IsQuorum: true };

    /// <summary>The likeliest come first.</summary>
    private List<Position> After(Position position)
    {
        var first = position.FirstLeft;
        var next = new List<Position>();
        var hidden = new HiddenWrites(_open, _settled[first].End);
        for (var index = first; index < _settled.Length; index++)
        {
            var operation = _settled[index];
            if (_settled[first].Precedes(operation) || !(position.Done >> index).IsEven)
                continue;
            if (operation.Version < position.State.Floor)
                return [];
            var done = position.Done | (BigInteger.One << index);
            foreach (var state in new CounterStep(operation, hidden).From(position.State))
            {
                // A read that fits as things are loses nothing by going first.
                if (!operation.MayApply && state == position.State)
                    return [new Position(done, state)];
                next.Add(new Position(done, state));
            }
        }

        return [.. next.OrderBy(one => BigInteger.PopCount(one.State.Used))];
    }

    /// <param name="Done">A bit for each settled operation that has its place.</param>
    private sealed record Position(BigInteger Done, CounterState State)
    {
        public int FirstLeft => (int)BigInteger.TrailingZeroCount(Done + 1);
    }
}
