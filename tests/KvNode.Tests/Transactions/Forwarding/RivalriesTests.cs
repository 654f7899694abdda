using System.Globalization;
using System.Text;
using KvMessages;
using KvNode.Transactions.Forwarding;

namespace KvNode.Tests.Transactions.Forwarding;

public sealed class RivalriesTests
{
    private readonly Rivalries _rivalries = new();

    [Theory]
    [InlineData("bank/1", "bank/1 bank/2", 0, "bank")]
    [InlineData("bank/1", "other/1 bank/1", 1999, "bank")]
    [InlineData("bank/1", "bank/1", 2000, null)]
    [InlineData("bank/1", "bank/2", 0, null)]
    [InlineData("a/b/c", "a/b/c", 0, "a")]
    [InlineData("flat", "flat", 0, "")]
    [InlineData("/root", "/root", 0, "")]
    public void A_transaction_goes_to_the_home_of_a_key_that_has_had_a_rival_within_two_seconds(
        string contested, string keys, int afterMs, string? home)
    {
        _rivalries.NoteRival(Key.Of(contested), At(0));

        Assert.Equal(home is null ? default(int?) : PartitionOf(home), _rivalries.HomeOf(Gets(keys), At(afterMs)));
    }

    [Theory]
    [InlineData("stock/1 user/1")]
    [InlineData("user/1 stock/1")]
    public void Of_several_homes_the_lowest_is_taken(string keys)
    {
        _rivalries.NoteRival(Key.Of("stock/1"), At(0));
        _rivalries.NoteRival(Key.Of("user/1"), At(0));

        Assert.NotEqual(PartitionOf("stock"), PartitionOf("user"));
        Assert.Equal(Math.Min(PartitionOf("stock"), PartitionOf("user")), _rivalries.HomeOf(Gets(keys), At(1)));
    }

    /// <param name="visits">Each is an origin and a time; origin 0 is the target itself.</param>
    [Theory]
    [InlineData("1@0", false)]
    [InlineData("1@0 1@10", false)]
    [InlineData("1@0 2@10", true)]
    [InlineData("1@0 2@2000", false)]
    [InlineData("1@0 2@10 2@1999", true)]
    [InlineData("1@0 2@10 2@1999 2@2000", false)]
    [InlineData("1@0 0@10 1@20", true)]
    [InlineData("1@0 0@10 1@2010", false)]
    [InlineData("0@0 1@10", false)]
    public void A_target_reports_a_key_that_another_node_has_used_within_two_seconds(string visits, bool isReported)
    {
        List<int> reported = [];
        foreach (var visit in visits.Split(' ').Select(text => Array.ConvertAll(text.Split('@'), Number)))
        {
            var operations = Gets($"once/{visit[1]} hot");
            if (visit[0] == 0)
                _rivalries.NoteOwn(operations, At(visit[1]));
            else
                reported = _rivalries.NoteForwarded((ulong)visit[0], operations, At(visit[1]));
        }

        Assert.Equal(isReported ? "1" : "", string.Join(' ', reported));
    }

    [Fact]
    public void A_flood_of_keys_is_forgotten_but_not_a_busy_key_among_them()
    {
        const int Generation = RecentKeys<TimeSpan>.Generation;
        var flood = Enumerable.Range(0, 5 * Generation).Select(number => $"cold/{number}").ToList();
        foreach (var keys in flood.Chunk(Generation / 2))
        {
            foreach (var key in keys.Prepend("hot"))
                _rivalries.NoteRival(Key.Of(key), At(0));
            Assert.NotNull(_rivalries.HomeOf(Gets("hot"), At(0)));
        }

        Assert.InRange(flood.Count(key => _rivalries.HomeOf(Gets(key), At(0)) is not null), 1, 2 * Generation);
    }

    private static TimeSpan At(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static int PartitionOf(string text) => Key.PartitionOf(Encoding.UTF8.GetBytes(text));

    private static TransactionOperation[] Gets(string keys) =>
        [.. keys.Split(' ').Select(key => new TransactionOperation(TransactionVerb.Get, Key.Of(key)))];
}
