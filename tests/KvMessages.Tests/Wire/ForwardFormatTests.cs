using KvMessages.Client;

namespace KvMessages.Tests.Wire;

public sealed class ForwardFormatTests
{
    [Fact]
    public void An_answer_without_a_known_reply_is_not_taken_for_a_decline() =>
        Assert.Throws<SerializationException>(() => MessageFormat.Read([], "XA"));

    [Fact]
    public void The_fullest_transaction_and_its_answer_stay_within_their_reckoned_size()
    {
        var highest = new Version(ulong.MaxValue);
        var sum = Encoding.ASCII.GetBytes("-9223372036854775808");
        var indexes = Enumerable.Range(0, TransactionRequest.MaxOperations).ToList();
        var operations = indexes.ConvertAll(index => new TransactionOperation(TransactionVerb.Add, Key.Of($"{index}"))
        {
            By = long.MinValue,
            Bounds = new(long.MinValue, long.MaxValue),
            ExpiresAt = long.MaxValue,
            TimeToLive = long.MaxValue,
            Condition = Condition.NoneMatch(highest, highest),
        });
        var results = operations.ConvertAll(one => Entry.Put(one.Key, new Version(1), sum, expiresAt: 1).Lift(highest));
        var forward = ForwardSamples.Request with { Operations = operations };
        var answer = new ForwardAnswered(new Committed(results, 2, 3) { Untagged = indexes }, indexes);

        Assert.All<object>([forward, answer], message =>
        {
            var bytes = MessageFormat.Write(message);
            MessageAssert.Same(message, MessageFormat.Read(bytes, MessageFormat.ManifestOf(message)));
            Assert.InRange(bytes.Length, 1, ForwardTransaction.SizeOf(operations));
        });
    }
}
