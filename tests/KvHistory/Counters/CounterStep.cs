namespace KvHistory.Counters;

/// <summary>The rules of a counter: what an operation must have found, given its answer, and what it leaves.</summary>
internal sealed class CounterStep(Operation operation, HiddenWrites hidden)
{
    /// <returns>The states that it may leave; none if it cannot come next.</returns>
    public IEnumerable<CounterState> From(CounterState state)
    {
        if (state.IsInterim && operation.Increment is null && !hidden.Increments(state).Any())
            return [];
        var isBlind = operation is { IsWrite: true, NeedsBallot: false };
        return (isBlind ? [Write(state)] : hidden.Origins(state).SelectMany(After)).OfType<CounterState>();
    }

    private IEnumerable<CounterState?> After(CounterState state) => operation switch
    {
        { IsNotAdded: true, Value: { } found } => StopAtBound(state, found),
        { IsNotAdded: true } => MayRefuse(state, operation.Increment!.By) ? [state] : [],
        { Increment: { } increment } => Add(state, increment),
        { IsConditionFailed: true } when operation.Condition!.Holds(operation.Version) => [],
        { IsConditionFailed: true, Version: { } tag } => FindTag(state, tag),
        { IsConditionFailed: true } => FindNothing(state),
        { Kind: OperationKind.Expire } => ChangeExpiry(state),
        { Condition.NeedsValue: true } => FindTag(state, operation.Condition.Tag).Select(Write),
        { Condition: not null } => FindNothing(state).Select(Write),
        { Value: { } value } => Read(state, value),
        _ => FindNothing(state),
    };

    private CounterState? Write(CounterState state) => state.ReplacedBy(operation).Tagged(operation.Version);

    private IEnumerable<CounterState?> Read(CounterState state, string value)
    {
        var sums = CounterState.NumberOf(value) is { } sum ? hidden.Reaching(sum, state, operation) : [];
        return (state.Value == value && !state.IsInterim ? sums.Prepend(state) : sums)
            .Select(found => found.ShownBy(operation)).Where(found => found?.MayBeLiveFor(operation) == true);
    }

    private IEnumerable<CounterState?> Add(CounterState state, Increment increment)
    {
        if (CounterState.NumberOf(operation.Value) is not { } sum || increment.PassesBound(sum - increment.By))
            return [];
        var before = sum - increment.By;
        var bases = FindNumber(state, before);
        if (before == 0 && state.MayBeAbsentFor(operation))
            bases = bases.Append(state.CreatedBy(increment));
        var isDraft = operation.Version is null && increment.IsOfTransaction;
        var isInterim = operation.Version is null && !isDraft;
        return bases.Select(
            basis => (basis.WithSum(sum) with { IsInterim = isInterim, IsDraft = isDraft }).ShownBy(operation));
    }

    private IEnumerable<CounterState> StopAtBound(CounterState state, string found)
    {
        if (CounterState.NumberOf(found) is not { } number || !operation.Increment!.PassesBound(number))
            return [];
        return number == 0 ? FindNothing(state).Concat(FindNumber(state, number)) : FindNumber(state, number);
    }

    /// <summary>If hidden increments came before it, the read that shows them must still fit its tag.</summary>
    private IEnumerable<CounterState?> ChangeExpiry(CounterState state) => hidden.Creations(state, operation)
        .Prepend(state)
        .Where(basis => basis.MayBeLiveFor(operation))
        .SelectMany(basis => FindTag(basis, operation.Condition?.Tag))
        .Select(found => found.ExpiringAs(operation).ShownBy(operation))
        .Select(left => left is { IsInterim: true } ? left with { Floor = left.Floor - 1, HasTag = false } : left);

    private IEnumerable<CounterState> FindNumber(CounterState state, Int128 number) =>
        hidden.Reaching(number, state, operation).Prepend(state)
            .Where(basis => basis.Number == number && basis.MayBeLiveFor(operation));

    private IEnumerable<CounterState> FindNothing(CounterState state) => state.MayBeAbsentFor(operation) ? [state] : [];

    /// <param name="tag">Null = any.</param>
    private IEnumerable<CounterState> FindTag(CounterState state, ulong? tag)
    {
        if (!state.IsInterim && state.MayBeLiveFor(operation) && state.Tagged(tag) is { } found)
            yield return found;
        // A tag does not tell which increments have made it. That is left to the next answer with a value.
        if (!(tag <= state.Floor) && hidden.Increments(state).Any())
            yield return state with { Floor = (tag - 1) ?? state.Floor, HasTag = false, IsInterim = true };
    }

    private bool MayRefuse(CounterState state, long by)
    {
        var furthest = hidden.Increments(state).Where(other => Math.Sign(other.By) == Math.Sign(by))
            .Aggregate((Int128)by, (sum, other) => sum + other.By);
        return (state.MayBeLiveFor(operation) && (state.Number is not { } number || Overflows(number + furthest)))
            || (state.MayBeAbsentFor(operation) && Overflows(furthest));
    }

    private static bool Overflows(Int128 sum) => sum > long.MaxValue || sum < long.MinValue;
}
