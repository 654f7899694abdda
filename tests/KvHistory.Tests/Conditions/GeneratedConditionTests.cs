using KvHistory.Conditions;
using KvTesting.Platform;

namespace KvHistory.Tests.Conditions;

public sealed class GeneratedConditionTests
{
    private const int Histories = 10_000;

    /// <summary>It may miss a fault only where unknown writes could be combined in several ways.</summary>
    [Fact]
    public void The_verdict_is_that_of_trying_every_order()
    {
        var (wrong, missed) = (0, 0);
        for (var seed = 0; seed < Histories; seed++)
        {
            var chance = new Random(seed);
            var history = new ConditionalRegister(chance).Draw(chance.Next(3, 8));
            var spoilt = chance.Next(history.Count);
            history[spoilt] = Spoil(history[spoilt], chance);
            if (history.TrueForAll(operation => operation.Condition is null))
                continue;
            var isRight = new EveryOrder(history).HasOne();
            var objections = HistoryChecker.Objections(history);
            var story = $"seed {seed}:\n{string.Join('\n', [.. history.Select(Line), .. objections])}";
            Assert.True(!isRight || objections is [], story);
            Assert.True(isRight || objections is not [] || history.Exists(IsUnknown), story);
            wrong += isRight ? 0 : 1;
            missed += !isRight && objections is [] ? 1 : 0;
        }

        Assert.InRange(wrong, Histories / 5, Histories * 4 / 5);
        Assert.InRange(missed, 0, wrong / 200);
    }

    [Fact]
    public void A_hot_key_with_many_unknown_outcomes_is_judged_in_seconds()
    {
        var history = new ConditionalRegister(new Random(1)) { Overlap = 16, Unknown = 5 }.Draw(20_000);
        // At the lowest priority, a wall clock would mostly count waits.
        var before = ThreadClock.Used();

        Assert.Empty(ConditionChecker.Objections(history));
        Assert.InRange(ThreadClock.Used() - before, TimeSpan.Zero, TimeSpan.FromSeconds(20));
    }

    private static bool IsUnknown(Operation operation) => operation.Outcome == Outcome.Unknown;

    private static string Line(Operation operation) => $"{operation.Start}..{operation.End} {operation}";

    private static Operation Spoil(Operation operation, Random chance)
    {
        var tag = (ulong)chance.Next(1, 8);
        var shift = chance.Next(-6, 7);
        return chance.Next(3) switch
        {
            0 when operation.IsWrite => operation with
            {
                Condition = chance.GetItems([Precondition.Absent, Precondition.Present, Precondition.Match(tag)], 1)[0],
            },
            1 when operation.IsConditionFailed => operation with { Version = chance.Next(2) == 0 ? null : tag },
            1 when !operation.IsWrite => operation with { Value = null, Version = null },
            _ => operation with { Start = operation.Start + shift, End = operation.End + shift },
        };
    }
}
