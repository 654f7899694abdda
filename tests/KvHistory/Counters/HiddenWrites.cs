using System.Numerics;

namespace KvHistory.Counters;

/// <summary>The writes of a counter that may apply once, at any time from their start on, or never.</summary>
/// <param name="until">Writes that start later cannot have applied yet.</param>
internal sealed class HiddenWrites(IReadOnlyList<Operation> writes, long until)
{
    /// <summary>The state itself, and what a put or a deletion, and then an expiry change, would make of it.</summary>
    public IEnumerable<CounterState> Origins(CounterState state) => Unused(state)
        .Where(hidden => hidden.Write.Kind is OperationKind.Put or OperationKind.Delete)
        .Select(hidden => state.ReplacedBy(hidden.Write) with { Used = state.Used | hidden.Bit })
        .Prepend(state)
        .SelectMany(WithExpiries);

    /// <summary>The counters that a single increment would create before the observer ends.</summary>
    public IEnumerable<CounterState> Creations(CounterState state, Operation observer) => Unused(state)
        .Where(add => add.Write.Increment is not null && state.MayBeAbsentFor(observer))
        .SelectMany(add => Created(state, add, add.By, add.Bit));

    public IEnumerable<Increment> Increments(CounterState state) =>
        Unused(state).Select(hidden => hidden.Write.Increment).OfType<Increment>();

    /// <summary>The ways in which one or more increments lead to this sum before the observer ends.</summary>
    public IEnumerable<CounterState> Reaching(Int128 sum, CounterState state, Operation observer)
    {
        Hidden[] adds = [.. Unused(state).Where(add => add.Write.Increment is not null).OrderBy(add => add.LowestBit)];
        foreach (var set in state.Number is { } number ? Subsets(adds, sum - number) : [])
        {
            if (!set.IsZero)
                yield return state.WithSum(sum) with { Used = state.Used | set };
        }

        foreach (var set in state.MayBeAbsentFor(observer) ? Subsets(adds, sum) : [])
        {
            var firsts = adds.Where(add => !(add.Bit & set).IsZero);
            foreach (var created in firsts.SelectMany(first => Created(state, first, sum, set)))
                yield return created;
        }
    }

    /// <param name="adds">By their lowest set bit, so that none can change a bit below that of the first.</param>
    private static IEnumerable<BigInteger> Subsets(ArraySegment<Hidden> adds, Int128 sum)
    {
        if (adds.Count == 0 || Int128.TrailingZeroCount(sum) < adds[0].LowestBit)
            return sum == 0 ? [BigInteger.Zero] : [];
        var (first, rest) = (adds[0], adds[1..]);
        return Subsets(rest, sum).Concat(Subsets(rest, sum - first.By).Select(set => set | first.Bit));
    }

    private IEnumerable<CounterState> Created(CounterState state, Hidden first, Int128 sum, BigInteger set) =>
        WithExpiries(state.CreatedBy(first.Write.Increment!).WithSum(sum) with { Used = state.Used | set });

    /// <summary>The state itself, and what each expiry change would make of it. Of several, the last counts.</summary>
    private IEnumerable<CounterState> WithExpiries(CounterState state) => Unused(state)
        .Where(hidden => hidden.Write.Kind == OperationKind.Expire && state.Value is not null)
        .Select(hidden => state.ExpiringAs(hidden.Write) with { Used = state.Used | hidden.Bit })
        .Prepend(state);

    private IEnumerable<Hidden> Unused(CounterState state) => writes
        .Select((write, index) => new Hidden(write, BigInteger.One << index))
        .Where(hidden => hidden.Write.Start <= until && (state.Used & hidden.Bit).IsZero);

    private sealed record Hidden(Operation Write, BigInteger Bit)
    {
        public Int128 By => Write.Increment!.By;

        public Int128 LowestBit => Int128.TrailingZeroCount(By);
    }
}
