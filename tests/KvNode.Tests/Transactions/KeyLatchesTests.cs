using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

public sealed class KeyLatchesTests
{
    /// <param name="arrivals">The keys of each transaction. It writes those in upper case.</param>
    /// <param name="leavers">Counted from 0.</param>
    /// <param name="starts">Those that start at once, and then after each leaver.</param>
    [Theory]
    [InlineData("A B", "", "01")]
    [InlineData("A A A", "0 0 1", "0|1||2")]
    [InlineData("a a A a a", "1 0 2", "01||2|34")]
    [InlineData("a A a", "1", "0|2")]
    [InlineData("A B AB B", "0 1 2", "01||2|3")]
    [InlineData("A AB B", "1", "0|2")]
    public void Transactions_that_share_a_key_start_in_order_unless_both_only_read_it(
        string arrivals, string leavers, string starts)
    {
        var (latches, started) = (new KeyLatches(), "");
        var tickets =
            arrivals.Split(' ').Select((keys, i) => latches.Enter(RequestOf(keys), () => started += i)).ToList();
        tickets.FindAll(ticket => ticket.IsReady).ForEach(ticket => ticket.Start());

        foreach (var leaver in leavers.Where(char.IsDigit))
        {
            started += "|";
            latches.Leave(tickets[leaver - '0']).ForEach(start => start());
        }

        Assert.Equal(starts, started);
    }

    private static TransactionRequest RequestOf(string keys) => new([.. keys.Select(OperationOn)], default, default);

    private static TransactionOperation OperationOn(char key) =>
        new(char.IsUpper(key) ? TransactionVerb.Put : TransactionVerb.Get, Key.Of($"{char.ToLowerInvariant(key)}"));
}
