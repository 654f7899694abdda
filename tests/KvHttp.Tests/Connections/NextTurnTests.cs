using KvHttp.Connections;
using KvPlatform.Loops;

namespace KvHttp.Tests.Connections;

public sealed class NextTurnTests
{
    [Fact]
    public async Task Each_result_comes_on_the_loop_after_the_work_that_was_posted_meanwhile()
    {
        using var loop = new Loop("test");
        var (turn, steps) = (new NextTurn<string>(), new List<string>());
        var started = new TaskCompletionSource<Task>();

        loop.Post(new LoopWork(() => started.SetResult(TakeTwoAsync())));

        await started.Task.Unwrap().WaitAsync(Eventually.Patience);
        Assert.Equal(["other", "first", "other", "second"], steps);

        async Task TakeTwoAsync()
        {
            foreach (var result in (string[])["first", "second"])
            {
                var wait = turn.Yield(loop, result);
                loop.Post(new LoopWork(() => steps.Add("other")));
                steps.Add(await wait);
                Assert.Same(loop, Loop.Current);
            }
        }
    }
}
