namespace KvNode.Replica;

/// <summary>The <see cref="Claim"/> of each key that has one. They are kept in memory only. Thread-safe.</summary>
/// <param name="clock">The actor system's clock, to which deadlines refer.</param>
internal sealed class Claims(ITimeProvider clock)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Key, Claim> _claims = [];
    private volatile int _count;

    public Claim? Of(Key key)
    {
        if (_count == 0)
            return null;
        lock (_lock)
            return _claims.GetValueOrDefault(key);
    }

    /// <summary>Also removes the claim if the verdict ends it.</summary>
    public ClaimVerdict Admit(PrepareReplica prepare)
    {
        lock (_lock)
        {
            var verdict = Of(prepare.Key)?.Judge(prepare, clock.MonotonicClock) ?? ClaimVerdict.Pass;
            if (verdict == ClaimVerdict.EndClaim)
                Remove(prepare.Key);
            return verdict;
        }
    }

    /// <summary>The promise is being journaled. A claim must end, so it needs a deadline.</summary>
    public void Begin(PrepareReplica prepare)
    {
        if (prepare.Deadline == TimeSpan.MaxValue)
            return;
        lock (_lock)
        {
            _claims[prepare.Key] = new Claim(prepare.Ballot, clock.MonotonicClock, prepare.Deadline);
            _count = _claims.Count;
        }
    }

    /// <summary>The entry is being journaled; <see cref="End"/> must follow.</summary>
    public void BeginEnding(Entry entry)
    {
        if (_count == 0)
            return;
        lock (_lock)
        {
            if (Of(entry.Key) is { } claim && claim.Ballot <= entry.Version)
                _claims[entry.Key] = claim with { IsEnding = true };
        }
    }

    /// <summary>Ends the key's claim, unless its ballot is above this version.</summary>
    public void End(Key key, Version version)
    {
        if (_count == 0)
            return;
        lock (_lock)
        {
            if (Of(key)?.Ballot <= version)
                Remove(key);
        }
    }

    /// <summary>The ballot's coordinator will send nothing more.</summary>
    public void Abandon(Key key, Version ballot)
    {
        lock (_lock)
        {
            if (Of(key) is { IsEnding: false } claim && claim.Ballot == ballot)
                _claims[key] = claim with { Deadline = claim.Since };
        }
    }

    private void Remove(Key key)
    {
        _claims.Remove(key);
        _count = _claims.Count;
    }
}
