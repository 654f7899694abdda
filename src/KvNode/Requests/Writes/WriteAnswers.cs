namespace KvNode.Requests;

/// <summary>The replicas' answers to one round of a write, by position in the preference list. Immutable.</summary>
internal readonly struct WriteAnswers
{
    private readonly ReplicaReply?[] _answers;

    public WriteAnswers(int replicas) => _answers = new ReplicaReply?[replicas];

    private WriteAnswers(ReplicaReply?[] answers) => _answers = answers;

    /// <summary>Replicas that have not answered.</summary>
    public int Open => Count(answer => answer is null);

    /// <summary>Replicas that hold something newer and never contribute to a read of this version.</summary>
    public int Clean => Count(answer => answer is Superseded { MayHaveBeenShown: false });

    /// <summary>A position; negative when there is none.</summary>
    public int FirstJournaled => Array.FindIndex(_answers, answer => answer is Journaled);

    /// <summary>False only when all replicas have answered, and each certainly did not store the entry.</summary>
    public bool MayBeHeld => Array.Exists(_answers, answer => answer is not (Superseded or NotAsked));

    /// <summary>The newest version that a replica said it holds or has promised.</summary>
    public Version Newest
    {
        get
        {
            var newest = Version.None;
            foreach (var answer in _answers)
            {
                if (answer is Superseded superseded && superseded.Version > newest)
                    newest = superseded.Version;
            }

            return newest;
        }
    }

    /// <summary>Null while the replica has not answered.</summary>
    public ReplicaReply? this[int replica] => _answers[replica];

    public WriteAnswers With(int replica, ReplicaReply? answer)
    {
        var answers = (ReplicaReply?[])_answers.Clone();
        answers[replica] = answer;
        return new WriteAnswers(answers);
    }

    public WriteAnswers FailOpen(string reason) =>
        new(Array.ConvertAll(_answers, answer => answer ?? new ReplicaFailed(reason)));

    public int Count<TAnswer>()
        where TAnswer : ReplicaReply
    {
        var count = 0;
        foreach (var answer in _answers)
            count += answer is TAnswer ? 1 : 0;
        return count;
    }

    /// <summary>The positions of the replicas that the entry may not have reached.</summary>
    public IReadOnlyList<int> Missed()
    {
        List<int>? missed = null;
        for (var replica = 0; replica < _answers.Length; replica++)
        {
            if (_answers[replica] is null or ReplicaFailed or NotAsked)
                (missed ??= []).Add(replica);
        }

        return missed is null ? [] : missed;
    }

    public string Explain(Func<int, string> nameOf)
    {
        var failures = new List<string>();
        for (var replica = 0; replica < _answers.Length; replica++)
        {
            if (ReasonOf(_answers[replica]) is { } reason)
                failures.Add($"{nameOf(replica)}: {reason}");
        }

        return string.Join("; ", failures);
    }

    private static string? ReasonOf(ReplicaReply? answer) => answer switch
    {
        ReplicaFailed failed => failed.Reason,
        NotAsked notAsked => notAsked.Reason,
        Superseded superseded => $"holds the newer version {superseded.Version}",
        NotReplaced => "holds the entry, which a read may have returned",
        _ => null,
    };

    private int Count(Predicate<ReplicaReply?> counts)
    {
        var count = 0;
        foreach (var answer in _answers)
            count += counts(answer) ? 1 : 0;
        return count;
    }
}

/// <summary>The replica journaled the entry and may have shown it, so it keeps the old version.</summary>
internal sealed record NotReplaced : ReplicaReply;
