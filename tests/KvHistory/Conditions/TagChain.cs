namespace KvHistory.Conditions;

/// <summary>
/// The states that the answers prove a key to have had, in the order of their tags. Between two of them there may have
/// been writes whose outcome is unknown and that nobody saw: the <em>hidden</em> ones.
/// </summary>
internal sealed class TagChain
{
    private readonly List<TaggedState> _states;
    private readonly ulong[] _tags;
    private readonly List<Operation> _hidden;

    /// <param name="settled">The operations of one key that took effect before their end.</param>
    /// <param name="open">Its writes that may take effect at any time from their start on, or never.</param>
    public TagChain(IReadOnlyList<Operation> settled, IReadOnlyList<Operation> open)
    {
        _states = [.. KnownStates(settled, open).OrderBy(state => state.Tag)];
        _tags = [.. _states.Select(state => state.Tag)];
        var seen = _states.Select(state => state.Write).ToHashSet(ReferenceEqualityComparer.Instance);
        _hidden = [.. open.Where(write => !seen.Contains(write)).OrderBy(write => write.Start)];
        var firstEnds = settled.Where(operation => operation.Version is not null).GroupBy(IndexOf)
            .ToDictionary(ofState => ofState.Key, ofState => ofState.Min(operation => operation.End));
        for (var (index, end) = (_states.Count - 1, long.MaxValue); index > 0; index--)
        {
            end = Math.Min(end, firstEnds.GetValueOrDefault(index, long.MaxValue));
            _states[index] = _states[index] with { ReachedBy = end };
        }

        for (var index = 1; index < _states.Count; index++)
        {
            if (_states[index].Write is null)
                _states[index] = _states[index] with { Origins = [.. HiddenAfter(index - 1).Where(IsPut)] };
        }
    }

    public IReadOnlyList<TaggedState> States => _states;

    /// <summary>Where the state is that a settled operation with a version has made or seen.</summary>
    public int IndexOf(Operation operation) => Array.BinarySearch(_tags, operation.Version!.Value);

    /// <summary>One for each state that cannot follow the one before it.</summary>
    public IEnumerable<string> Objections()
    {
        var causes = new Matching();
        for (var index = 1; index < _states.Count; index++)
        {
            var (before, state) = (_states[index - 1], _states[index]);
            if (state.Write is not { } write)
            {
                if (!causes.TryAdd(state.Origins))
                    yield return $"no write can have made {state} after {before}";
            }
            else if (!before.MaySatisfy(write) && !causes.TryAdd(Enablers(index - 1, write)))
            {
                yield return $"the condition did not hold for {write}, since before it there was {before}";
            }
        }
    }

    /// <summary>Whether a hidden write may have emptied the key for this operation before the next state.</summary>
    public bool MayBeEmptiedAfter(int index, Operation observer)
    {
        var next = _states.ElementAtOrDefault(index + 1)?.Write?.Condition;
        return next?.Tag is null
            && HiddenAfter(index).Any(write => !observer.Precedes(write) && Sight.MayMiss(observer, write))
            && (next is not { NeedsValue: true } || HiddenAfter(index).Any(IsPut));
    }

    private static bool IsPut(Operation write) => write.Value is not null;

    private static IEnumerable<TaggedState> KnownStates(IReadOnlyList<Operation> settled, IReadOnlyList<Operation> open)
    {
        var puts = open.Where(IsPut).ToLookup(put => put.Value);
        var written = settled.Where(write => write.MayApply)
            .Select(write => new TaggedState(write.Version!.Value, write, write));
        var read = settled.Where(read => read is { IsWrite: false, Version: not null })
            .Select(read => new TaggedState(read.Version!.Value, read, puts[read.Value].FirstOrDefault()));
        var named = settled.Where(refusal => refusal is { IsConditionFailed: true, Version: not null })
            .Select(refusal => new TaggedState(refusal.Version!.Value, refusal, null));
        List<TaggedState> shown = [new(0, null, null), .. written, .. read, .. named];
        var matched = shown.Where(state => state.Write?.Condition?.Tag is not null)
            .Select(state => new TaggedState(state.Write!.Condition!.Tag!.Value, state.Write, null));
        // Of those with one tag, the first says most.
        return shown.Concat(matched).DistinctBy(state => state.Tag);
    }

    /// <summary>The hidden writes that may have made a condition true. A matched tag is in the chain already.</summary>
    private List<Operation> Enablers(int index, Operation write) => write.Condition!.Tag is null
        ? [.. HiddenAfter(index).Where(hidden => MayFollow(write, hidden))]
        : [];

    /// <summary>The hidden writes that may be between this state and the next, also after one another.</summary>
    private IEnumerable<Operation> HiddenAfter(int index)
    {
        var state = _states[index];
        var next = _states.ElementAtOrDefault(index + 1);
        var reached = new Queue<Operation>();
        var waiting = new List<Operation>();
        foreach (var write in _hidden.TakeWhile(write => next is null || write.Start <= next.ReachedBy))
        {
            if (state.MaySatisfy(write))
                reached.Enqueue(write);
            else if (write.Condition!.Tag is not { } tag || (tag > state.Tag && (next is null || tag < next.Tag)))
                waiting.Add(write);
        }

        while (reached.TryDequeue(out var write))
        {
            yield return write;
            foreach (var follower in waiting.Where(follower => MayFollow(follower, write)))
                reached.Enqueue(follower);
            waiting.RemoveAll(follower => MayFollow(follower, write));
        }
    }

    private static bool MayFollow(Operation conditional, Operation hidden) =>
        conditional.Condition!.NeedsValue ? Sight.MayFind(conditional, hidden) : Sight.MayMiss(conditional, hidden);
}
