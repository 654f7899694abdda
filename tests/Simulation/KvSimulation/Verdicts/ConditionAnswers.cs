using KvHistory;

namespace KvSimulation.Verdicts;

/// <summary>Whether conditional writes got the kind of answer that the nodes' tables allow.</summary>
internal static class ConditionAnswers
{
    private const int NotImplemented = 501;

    /// <summary>No key stays blocked, whatever has become of its earlier ballots.</summary>
    /// <param name="lastWrites">The reads and conditional writes after all has healed.</param>
    public static IEnumerable<string> WithTags(IEnumerable<Operation> load, IEnumerable<Operation> lastWrites) =>
    [
        .. load.Where(write => write.Status == NotImplemented)
            .Select(write => $"{write.Key}: all tables keep tags, and yet: {write}"),
        .. Unmet(lastWrites, write => write.IsAcknowledged),
    ];

    /// <summary>No condition is ever evaluated, and a healthy ring says why.</summary>
    public static IEnumerable<string> WithoutTags(IEnumerable<Operation> load, IEnumerable<Operation> lastWrites) =>
    [
        .. load.Where(write => write is { NeedsBallot: true, IsDecided: true })
            .Select(write => $"{write.Key}: no table keeps tags, and yet: {write}"),
        .. Unmet(lastWrites, write => write.Status == NotImplemented),
    ];

    private static IEnumerable<string> Unmet(IEnumerable<Operation> lastWrites, Func<Operation, bool> isRight) =>
        lastWrites.Where(write => write.IsWrite).GroupBy(write => write.Key).Where(tries => !tries.Any(isRight))
            .Select(tries => $"{tries.Key}: after all had healed a conditional write ended with {tries.Last()}");
}
