namespace KvHistory.Tests.Transactions;

public sealed class SerialExecutionTests
{
    [Theory]
    [InlineData(1000, 20, 3)]
    [InlineData(20, 400, 8)]
    public void A_serial_execution_passes(int histories, int calls, int unknown)
    {
        for (var seed = 0; seed < histories; seed++)
        {
            var history = new SerialStore(new Random(seed)) { Unknown = unknown }.Draw(calls);

            var objections = TransactionChecker.Objections(history);

            Assert.True(objections is [], $"seed {seed}: {string.Join('\n', objections)}");
        }
    }

    [Fact]
    public void One_stale_read_in_a_serial_execution_is_found()
    {
        var spoilt = 0;
        for (var seed = 0; seed < 100; seed++)
        {
            var history = new SerialStore(new Random(seed)).Draw(30);
            if (WithStaleRead(history) is not { } wrong)
                continue;

            Assert.Contains("no order explains", Assert.Single(TransactionChecker.Objections(wrong)));
            spoilt++;
        }

        Assert.InRange(spoilt, 50, 100);
    }

    /// <summary>A last call reads a value that an acknowledged write has replaced.</summary>
    private static List<RecordedCall>? WithStaleRead(List<RecordedCall> history)
    {
        var writes = history.Where(call => call.IsAcknowledged).SelectMany(call => call.Parts)
            .Where(part => part is { Key: "a", IsWrite: true }).SkipLast(1);
        return writes.LastOrDefault(write => write.Value is not null) is { } old
            ? [.. history, Calls.Applied(history.Max(call => call.End) + 1, KeyPart.Get("a", old.Value, old.Tag))]
            : null;
    }
}
