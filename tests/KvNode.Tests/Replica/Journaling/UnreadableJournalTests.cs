using KvNode.Replica.Journaling;

namespace KvNode.Tests.Replica.Journaling;

public sealed class UnreadableJournalTests
{
    [Fact]
    public void A_restore_is_advised_after_an_error_but_not_after_a_timeout()
    {
        Assert.Contains("restore a backup", JournalLog.Unreadable(new IOException("malformed")).Message);
        Assert.EndsWith("start the node again.", JournalLog.Unreadable(new TimeoutException()).Message);
    }
}
