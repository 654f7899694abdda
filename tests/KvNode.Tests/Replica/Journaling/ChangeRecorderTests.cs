using KvMessages;
using KvNode.Replica.Journaling;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

public sealed class ChangeRecorderTests : ActorTest
{
    [Theory]
    [InlineData(60_000, false)]
    [InlineData(60_001, true)]
    public void The_log_ends_when_nobody_has_asked_within_linger(int milliseconds, bool isGap)
    {
        var time = new ManualTime();
        var recorder = new ChangeRecorder(TestNode.In(Sys) with { Time = time }, Samples.Settings);
        var poll = new ReadChanges(ChangeFilter.Of(KeyPrefix.Empty), default);
        poll = poll with { After = Assert.IsType<Changes>(recorder.Read(poll)).Next };

        time.Milliseconds += milliseconds;
        recorder.Record([Samples.Put("k", 1)]);

        Assert.Equal(isGap, Assert.IsType<Changes>(recorder.Read(poll)).IsGap);
    }
}
