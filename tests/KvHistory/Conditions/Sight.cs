namespace KvHistory.Conditions;

/// <summary>
/// What an operation may make of the state that a write has left. Without an answer it may judge expiry at any later
/// time, and without <see cref="Operation.Clocks"/> by any clock.
/// </summary>
internal static class Sight
{
    public static bool MayMiss(Operation observer, Operation write) => write.Value is null
        || (write.ExpiresAt is not null
            && (!observer.IsAnswered || observer.Clocks?.MayRuleOut(write.ExpiresAt) != false));

    public static bool MayFind(Operation observer, Operation write) => write.Value is not null
        && !(observer.Clocks?.Earliest - write.ExpiresAt >= write.ExpirySlack);
}
