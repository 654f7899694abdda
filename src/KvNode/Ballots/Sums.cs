namespace KvNode.Ballots;

/// <summary>Increments, added to one value in order. One that is refused leaves the sum as it is.</summary>
internal sealed class Sums
{
    private readonly List<(long Value, AddRefusal? Refusal)> _steps = [];
    private readonly int _last;

    /// <param name="live">The key's value; null = the first increment that applies creates the counter.</param>
    public Sums(Entry? live, IReadOnlyList<AddEntity> increments)
    {
        var value = Counter.Read(live);
        foreach (var increment in increments)
        {
            var refusal = Counter.Refusal(value, increment);
            if (refusal is null)
                value += increment.By;
            _steps.Add((value.GetValueOrDefault(), refusal));
        }

        _last = _steps.FindLastIndex(step => step.Refusal is null);
        if (_last < 0)
            return;
        var first = increments[_steps.FindIndex(step => step.Refusal is null)];
        Put = new PutEntity(first.Key, first.Quorum, first.Timeout, Counter.Format(_steps[_last].Value), null)
        {
            TimeToLive = first.TimeToLive,
            KeepsExpiry = true,
        };
    }

    /// <summary>The write that stores the last sum; null if all increments are refused.</summary>
    public PutEntity? Put { get; }

    /// <summary>
    /// Only the last sum is stored, so only its increment gets the tag. With that tag, the client of an earlier sum
    /// could overwrite increments that it has not seen.
    /// </summary>
    /// <param name="outcome">The answer to <see cref="Put"/>. If that is null, only the answer's numbers of replicas
    /// are used.</param>
    public ClientReply ReplyTo(int index, ClientReply outcome) => (_steps[index], outcome) switch
    {
        // A refusal may depend on earlier increments of the group, so it fails too if their write has failed.
        (_, NotEnoughReplicas) => outcome,
        ((var found, { } refusal), _) => new NotAdded(refusal, outcome.Acks, outcome.From) { Value = found },
        (var (value, _), Written written) =>
            new Added(value, index == _last ? written.Version : null, written.Acks, written.From)
            {
                ExpiresAt = written.ExpiresAt,
            },
        _ => throw new ArgumentException($"a sum cannot end with {outcome.GetType().Name}", nameof(outcome)),
    };
}
