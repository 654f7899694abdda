namespace KvHistory.Transactions;

/// <summary>
/// Searches for an order, depth first, and remembers where it has been. Known tags leave little choice, since a key
/// must not pass a tag that a waiting call needs. An optional call is tried only where the others are stuck: first if
/// it serves one of them, and without such a reason only when every order with fewer guesses has failed.
/// </summary>
internal sealed class OrderSearch(Placements calls)
{
    /// <summary>Of the concurrent calls, an objection names this many.</summary>
    private const int MostNamed = 6;

    private readonly PriorityQueue<(Position Position, Stage Stage), (int Guesses, int Left, int Used, int Turn)>
        _waiting = new();

    private readonly Dictionary<Position, List<IndexSet>> _seen = new(Position.SameState);

    private int _turn;

    private enum Stage
    {
        Required,
        Serving,
        Guessing,
    }

    /// <returns>Null if there is an order.</returns>
    public string? Objection(int maxSteps)
    {
        var furthest = new Position(
            IndexSet.Empty(calls.Required.Count), IndexSet.Empty(calls.Optional.Count),
            [.. calls.Keys.Select(_ => KeyRow.Empty)], Guesses: 0);
        Visit(furthest);
        for (var steps = 0; _waiting.TryDequeue(out var next, out _); steps++)
        {
            if (next.Position.Done.Count == calls.Required.Count)
                return null;
            if (steps == maxSteps)
                return Explain(furthest, $"gave up after {maxSteps} steps at");
            furthest = next.Position.Done.Count > furthest.Done.Count ? next.Position : furthest;
            if (next.Stage == Stage.Required)
                PlaceRequired(next.Position);
            else
                PlaceOptional(next.Position, guesses: next.Stage == Stage.Guessing);
        }

        return Explain(furthest, "no order explains");
    }

    private void Visit(Position position, bool isSumming = false)
    {
        if (!_seen.TryGetValue(position, out var uses))
            _seen[position] = uses = [];
        if (uses.Exists(used => used.IsSubsetOf(position.Used)))
            return;
        uses.Add(position.Used);
        Enqueue(position with { IsSumming = isSumming }, Stage.Required);
    }

    private void Enqueue(Position position, Stage stage) => _waiting.Enqueue(
        (position, stage),
        (position.Guesses + (stage == Stage.Guessing ? 1 : 0), calls.Required.Count - position.Done.Count,
            position.IsSumming ? -position.Used.Count : position.Used.Count, _turn++));

    private void PlaceRequired(Position position)
    {
        var next = Ready(position).SelectMany(
            index => After(position with { Done = position.Done.With(index) }, calls.Required[index])).ToList();
        // A read that fits as things are loses nothing by going first.
        if (next.Find(after => ReferenceEquals(after.Rows, position.Rows)) is { } read)
        {
            Visit(read);
            return;
        }

        next.ForEach(after => Visit(after));
        Enqueue(position, Stage.Serving);
        Enqueue(position, Stage.Guessing);
    }

    private void PlaceOptional(Position position, bool guesses)
    {
        var due = calls.Required[FirstLeft(position)].End;
        var unserved = position.Rows.Select((row, key) => calls.Unserved(key, position.Done, row)).ToList();
        foreach (var (index, call) in calls.Optional.Index())
        {
            if (position.Used.Contains(index) || call.Call.Start > due
                || !(guesses || call.Rules.Any(rule => rule.Writes && unserved[rule.Key].Count > 0)))
                continue;
            foreach (var after in After(position with { Used = position.Used.With(index) }, call))
            {
                var writes = call.Rules.Where(rule => rule.Writes).Select(rule => rule.Key).ToList();
                var isSumming = writes.Exists(key => LeadsToSum(key, unserved[key], after, due));
                var serves = isSumming || writes.Exists(key => unserved[key].Exists(one => one.Fits(after.Rows[key])));
                if (guesses != serves)
                    Visit(after with { Guesses = position.Guesses + (guesses ? 1 : 0) }, isSumming);
            }
        }
    }

    /// <summary>A sum may need several calls with an unknown outcome, none of which makes it fit alone.</summary>
    private bool LeadsToSum(int key, List<PartRule> unserved, Position after, long due)
    {
        var counter = after.Rows[key].Value is null ? 0 : after.Rows[key].Number;
        return unserved.Exists(
            other => other.FoundNumber - counter is { } gap && IsSumOfSome(gap, calls.HiddenAmounts(key, after, due)));
    }

    /// <summary>Uses the amounts' lowest set bits, since no later amount can change a bit below its own.</summary>
    private static bool IsSumOfSome(Int128 sum, IEnumerable<long> amounts)
    {
        HashSet<Int128> rests = [sum];
        foreach (var amount in amounts.Where(amount => amount != 0).OrderBy(long.TrailingZeroCount))
        {
            rests.RemoveWhere(rest => Int128.TrailingZeroCount(rest) < long.TrailingZeroCount(amount));
            rests.UnionWith([.. rests.Select(rest => rest - amount)]);
        }

        return rests.Contains(0);
    }

    /// <param name="position">It has the call among its sets already.</param>
    private IEnumerable<Position> After(Position position, Placement call) => call.After(position.Rows)
        .Where(rows => call.Rules.All(rule => !IsPassed(rows[rule.Key], calls.Waiting(rule.Key, position.Done))))
        .Select(rows => position with { Rows = rows });

    private static bool IsPassed(KeyRow row, IEnumerable<(Placement Placement, PartRule Rule)> waiting) =>
        waiting.Select(one => one.Rule.LastChance).FirstOrDefault() is { } tag && !row.IsNotPast(tag);

    /// <summary>The required calls that no call without a place has ended before.</summary>
    private IEnumerable<int> Ready(Position position)
    {
        var first = FirstLeft(position);
        return Enumerable.Range(first, calls.Required.Count - first).Where(
            index => !position.Done.Contains(index) && calls.Required[index].Call.Start <= calls.Required[first].End);
    }

    private static int FirstLeft(Position position) =>
        Enumerable.Range(0, position.Done.Count + 1).First(index => !position.Done.Contains(index));

    private string Explain(Position furthest, string verdict)
    {
        var stuck = calls.Required[FirstLeft(furthest)];
        var keys = stuck.Rules.Select(rule => rule.Key).ToList();
        var rows = keys.Select(key => $"\n  {calls.Keys[key]} has {furthest.Rows[key]}"
            + (furthest.Rows[key].Writer is { } writer ? $" from {writer}" : ""));
        var others = keys.SelectMany(key => calls.Waiting(key, furthest.Done).Take(2)).Select(one => one.Placement)
            .Concat(Ready(furthest).Select(index => calls.Required[index]))
            .Except([stuck]).Take(MostNamed).Select(other => $"\n  still to come is {other}");
        return $"{calls.Keys[keys[0]]}: {verdict} {stuck}{string.Concat(rows.Concat(others))}";
    }
}
