using KvHttp.Connections;

namespace KvHttp.Tests.Connections;

public sealed class ResumeElsewhereTests
{
    [Fact]
    public async Task A_result_that_is_there_already_is_still_awaited()
    {
        var task = ResumeElsewhere<int>.After(new ValueTask<int>(7));

        Assert.False(task.IsCompleted);
        Assert.Equal(7, await task);
    }

    [Fact]
    public async Task A_later_failure_reaches_the_caller()
    {
        var source = new TaskCompletionSource<int>();
        var task = ResumeElsewhere<int>.After(new ValueTask<int>(source.Task)).AsTask();

        source.SetException(new IOException("broken"));

        await Assert.ThrowsAsync<IOException>(() => task);
    }
}
