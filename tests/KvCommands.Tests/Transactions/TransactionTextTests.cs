using KvCommands.Transactions;

namespace KvCommands.Tests.Transactions;

public sealed class TransactionTextTests
{
    private static readonly List<KvOperation> Operations =
        [KvOperation.TryIncrement("a", -7, 0, 9), KvOperation.TryIncrement("b", 7, 0, 9), KvOperation.Put("c", "")];

    [Theory]
    [InlineData(false, "a\t3\nb\t-7")]
    [InlineData(true, "{'key':'a','value':'3'}\n{'key':'b','value':'-7','version':'0000000000000006'}\n{'key':'c'}")]
    public void An_add_prints_its_sum_as_a_get_prints_its_value(bool asJson, string expected)
    {
        KvResult[] results =
        [
            new("a", KvOutcome.Succeeded) { Counter = 3 },
            new("b", KvOutcome.Succeeded) { Counter = -7, Version = new KvVersion(6) },
            new("c", KvOutcome.Succeeded),
        ];

        Assert.Equal(expected, TransactionText.Lines(Operations, results, asJson).Replace('"', '\''));
    }

    [Theory]
    [InlineData(0, "'a' of operations[0] is 4, and adding -7 would pass min 0.")]
    [InlineData(1, "'b' of operations[1] is 4, and adding 7 would pass max 9.")]
    public void A_bound_ends_the_command_as_a_false_condition_does(int index, string finding)
    {
        var failure = TransactionText.Refusal(Operations, new() { FailedOperation = index, FoundCounter = 4 })!;

        Assert.Equal((6, $"Nothing was written: the counter {finding}"), (failure.Code, failure.Message));
    }
}
