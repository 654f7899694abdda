using KvNode.Requests;

namespace KvNode.Tests.Requests;

public sealed class ReplyGuardTests
{
    [Fact]
    public void A_second_answer_throws()
    {
        var guard = default(ReplyGuard);
        guard.MarkAnswered();

        Assert.Throws<InvalidOperationException>(() => guard.MarkAnswered());
    }
}
