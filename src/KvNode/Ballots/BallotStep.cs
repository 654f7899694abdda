namespace KvNode.Ballots;

/// <summary>What a <see cref="BallotQuorum"/> wants its coordinator to do next.</summary>
internal enum BallotStep
{
    /// <summary>More answers are needed.</summary>
    Wait,

    /// <summary>More answers would help, but another ballot is better than a long wait for them.</summary>
    WaitBriefly,

    /// <summary>The ballot could write or amend, but its <see cref="Permit"/> is pending.</summary>
    AwaitPermit,

    /// <summary>Send the request's entry to all, with the ballot as its version.</summary>
    Write,

    /// <summary>Send <see cref="BallotQuorum.Lifted"/> to all.</summary>
    Lift,

    /// <summary>The write is applied, once, with the tag of <see cref="BallotQuorum.Attempt"/>.</summary>
    Applied,

    /// <summary>The condition does not hold for <see cref="BallotQuorum.LiveTag"/>, and nothing is applied.</summary>
    Refused,

    /// <summary>The answer is <see cref="BallotQuorum.Delay"/>, and nothing is applied.</summary>
    Delayed,

    /// <summary>The basis has an intent, so no condition or sum can be evaluated. Nothing is applied.</summary>
    Blocked,

    /// <summary>A majority holds the changed basis of an <see cref="AmendEntity"/>.</summary>
    Amended,

    /// <summary>The lift has made the newest entry firm. The next ballot can build on it at once.</summary>
    Continue,

    /// <summary>Another ballot or write was in the way. Pause, and begin a new ballot.</summary>
    Conflict,

    /// <summary>No ballot can tell whether the attempt was applied.</summary>
    Undecided,

    /// <summary>Too many replicas have failed.</summary>
    Failed,
}
