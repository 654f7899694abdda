using KvMessages;
using KvNode.Watches;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Watches;

/// <summary>How many reads a stream has open when it is a thousand keys behind.</summary>
public sealed class BacklogTests
{
    private const int Keys = 1000;

    private readonly ModelRing _ring = new();

    [Fact]
    public void Writes_pay_for_extra_reads_and_each_is_read_once()
    {
        var host = Open();
        host.Run();
        Write();

        Assert.Equal(Keys, host.Run().Split().Count(item => item[0] == 'k'));
        Assert.InRange(host.MostOpenCalls, Keys / 4, Keys);
        Assert.Equal(Keys, _ring.Reads);
    }

    [Fact]
    public void Large_values_get_no_extra_reads_whatever_the_small_ones_before_them_have_earned()
    {
        var host = Open();
        host.Run();
        for (var i = 0; i < Keys; i++)
            _ring.Commit(Put($"k{i}", i + 1, size: i < Keys / 2 ? 1 : 5000));

        Assert.Equal(Keys, host.Run(2).Split().Count(item => item[0] == 'k'));
        Assert.InRange(host.ExtraReads, 1, Keys / 2 - ReadCredit.OrdinaryReads);
    }

    [Fact]
    public void A_listing_gets_no_extra_reads()
    {
        Write();
        var host = Open();

        Assert.Equal(Keys, host.Run().Split().Count(item => item[0] == 'k'));
        Assert.Equal(0, host.ExtraReads);
    }

    [Fact]
    public void A_mass_expiry_gets_no_extra_reads_not_even_those_that_its_writes_have_left()
    {
        var host = Open();
        host.Run();
        Write();
        host.Run(2);
        var forWrites = host.ExtraReads;

        for (var i = 0; i < Keys; i++)
            _ring.ReportExpiry($"k{i}");

        Assert.Equal(Keys, host.Run().Split().Count(item => item[0] == '-'));
        Assert.Equal(forWrites, host.ExtraReads);
    }

    [Theory]
    [InlineData(1, 2048)]
    [InlineData(1024, 2)]
    public void The_watches_of_a_key_share_what_its_commits_earn(int watches, int reads)
    {
        var credit = new ReadCredit();
        for (var commit = 0; commit < 2048; commit++)
            credit.Earn(watches);

        Assert.Equal(reads, Enumerable.Range(0, 4096).Count(_ => credit.TrySpend()));
    }

    private ModelHost Open() => new(
        _ring, new WatchPrefix(Key.Of("k"), null, ModelHost.Defaults.Watch.Timeout), maxWaitingKeys: Keys);

    private void Write()
    {
        for (var i = 0; i < Keys; i++)
            _ring.Commit(Put($"k{i}", i + 1, expiresAt: 2000));
    }
}
