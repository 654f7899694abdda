using KvNode.Storage.Tables;

namespace KvNode.Tests.Storage.Tables;

public sealed class CommitSerialsTests
{
    private readonly CommitSerials _serials = new();

    [Theory]
    [InlineData(7, true)]
    [InlineData(8, false)]
    [InlineData(9, false)]
    public void Only_a_confirmed_commit_is_missed(long stored, bool isLost)
    {
        _serials.Confirm(_serials.Issue(7));
        _serials.Issue(8);

        _serials.Check(stored, _serials.Confirmed);

        Assert.Equal(isLost, _serials.Loss is not null);
    }

    [Fact]
    public void A_failed_commit_on_one_server_does_not_pass_for_its_retry_on_another()
    {
        var failed = _serials.Issue(7);
        _serials.Confirm(_serials.Issue(7));

        _serials.Check(failed, _serials.Confirmed);

        Assert.Contains("confirmed commit 9, but now ends with commit 8", _serials.Loss);
    }

    [Fact]
    public void A_later_commit_does_not_cover_up_a_loss()
    {
        _serials.Confirm(_serials.Issue(7));

        _serials.Check(_serials.Issue(7), _serials.Confirmed);

        Assert.NotNull(_serials.Loss);
    }

    [Fact]
    public void Confirmations_may_come_in_any_order()
    {
        _serials.Confirm(9);
        _serials.Confirm(8);

        Assert.Equal(9, _serials.Confirmed);
    }
}
