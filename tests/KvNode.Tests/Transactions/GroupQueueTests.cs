using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>
/// A transaction is written as its keys. It gets those in lower case, and puts the others; it puts them on a condition
/// if <c>?</c> follows, and adds to them if <c>+</c> does.
/// </summary>
public sealed class GroupQueueTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);
    private static readonly Committed Done = new([], 2, 3);

    private readonly GroupQueue _queue = new(NodeLimits.Default);

    /// <param name="rounds">The groups that start together, with their transactions counted from 0.</param>
    [Theory]
    [InlineData("A B C", "012")]
    [InlineData("a a b", "012")]
    [InlineData("A A A", "0|1|2")]
    [InlineData("A? A? A?", "012")]
    [InlineData("A+ A+ A A+", "012|3")]
    [InlineData("A a b", "01 2")]
    [InlineData("a A a", "0|12")]
    [InlineData("A AB B C", "03|1|2")]
    public void Rivals_share_a_group_or_run_in_the_order_of_arrival(string arrivals, string rounds)
    {
        foreach (var keys in arrivals.Split(' '))
            Arrive(RequestOf(keys));

        Assert.Equal(rounds, RunAll());
    }

    [Fact]
    public void Two_groups_write_at_a_time_but_readers_and_late_groups_do_not_count()
    {
        List<string> started = [];
        foreach (var key in "ABCDe")
        {
            Arrive(RequestOf($"{key}"));
            started.Add(NamesOf(StartAll(TimeSpan.Zero)));
        }

        Assert.Equal(["0", "1", "", "", "4"], started);
        Assert.Equal("23", NamesOf(StartAll(Group.MaxDelay)));
        Assert.Equal(1, _queue.Followers);
    }

    [Fact]
    public void A_transaction_that_returns_apart_keeps_its_turn_and_is_joined_only_by_its_rivals()
    {
        var blocked = Arrive(RequestOf("A+"));
        var group = Assert.Single(StartAll(TimeSpan.Zero));
        Arrive(RequestOf("B"));
        Arrive(RequestOf("A+"));

        blocked.Grouping = Grouping.Apart;
        _queue.Leave(group);

        Assert.Equal("02 1", RunAll());
    }

    [Theory]
    [InlineData(64, 1, 10_000, "01 2")]
    [InlineData(65, 1, 10_000, "0 1 2")]
    [InlineData(1, 30_000, 10_000, "01 2")]
    [InlineData(1, 33_000, 10_000, "0 1 2")]
    [InlineData(1, 1, 399, "0 1 2")]
    public void A_group_stays_within_the_limits_of_a_transaction_and_large_or_hurried_ones_run_alone(
        int keys, int valueSize, int milliseconds, string rounds)
    {
        var put = new TransactionOperation(TransactionVerb.Put, Key.Of("any")) { Value = new byte[valueSize] };
        foreach (var transaction in Enumerable.Range(0, 3))
        {
            var puts = Enumerable.Range(0, keys).Select(key => put with { Key = Key.Of($"{transaction}/{key}") });
            Arrive(new TransactionRequest([.. puts], default, TimeSpan.FromMilliseconds(milliseconds)));
        }

        Assert.Equal(rounds, RunAll());
    }

    [Fact]
    public void A_transaction_waits_for_its_first_group_for_half_of_its_timeout_and_for_later_ones_to_the_end()
    {
        var (returned, fresh) = (Arrive(RequestOf("A")), Arrive(RequestOf("A")));
        returned.Age = new Version(1);

        Assert.Empty(_queue.TakeOverdue(Timeout / 2 - TimeSpan.FromTicks(1)));
        Assert.Equal([fresh], _queue.TakeOverdue(Timeout / 2));
        Assert.Equal([returned], _queue.TakeOverdue(Timeout));
        Assert.Equal((false, 0), (_queue.HasWaiters, _queue.Followers));
    }

    private static TransactionRequest RequestOf(string keys) =>
        new([.. keys.Where(char.IsLetter).Select(key => OperationOn(key, keys[^1]))], default, Timeout);

    private static TransactionOperation OperationOn(char key, char suffix)
    {
        var verb = char.IsLower(key) ? TransactionVerb.Get : suffix == '+' ? TransactionVerb.Add : TransactionVerb.Put;
        var condition = suffix == '?' ? Condition.Absent : null;
        return new(verb, Key.Of($"{char.ToLowerInvariant(key)}")) { Condition = condition };
    }

    private static string NamesOf(List<Group> groups) =>
        string.Join(' ', groups.Select(group => string.Concat(group.Transactions.Select(one => one.Number))));

    private QueuedTransaction Arrive(TransactionRequest request)
    {
        var transaction = new QueuedTransaction(request, NodeLimits.Default, TimeSpan.Zero, _ => { });
        _queue.Add(transaction);
        return transaction;
    }

    private List<Group> StartAll(TimeSpan now)
    {
        List<Group> started = [];
        while (_queue.Next(now) is { } group)
            started.Add(group);
        return started;
    }

    private string RunAll()
    {
        List<string> rounds = [];
        while (StartAll(TimeSpan.Zero) is { Count: > 0 } groups)
        {
            rounds.Add(NamesOf(groups));
            groups.ForEach(group => group.Transactions.ForEach(transaction => transaction.Answer(Done)));
            groups.ForEach(_queue.Leave);
        }

        Assert.Equal(0, _queue.Followers);
        return string.Join('|', rounds);
    }
}
