using KvPlatform.Loops;
using KvTesting.Processes;

namespace KvPlatform.Tests.Loops;

public sealed class LoopTests : IDisposable
{
    private readonly Loop _loop = new("test");

    public void Dispose() => _loop.Dispose();

    [Fact]
    public async Task Work_stays_on_the_loop_and_gathering_work_waits_for_all_other()
    {
        var order = new List<string>();

        _loop.Post(new Work(() =>
        {
            _loop.Post(new Work(() => Note("third")), WorkKind.Gathering);
            Loop.Queue(new Work(() =>
            {
                Note("first");
                Loop.Queue(new Work(() => Note("second")));
            }));
        }));

        await Work.On(_loop, () => 0);
        Assert.Equal(["first", "second", "third"], await Work.On(_loop, order.ToArray));

        void Note(string step) => order.Add(Loop.Current == _loop ? step : "elsewhere");
    }

    [Fact]
    public async Task Work_that_never_ends_starves_neither_gathering_work_nor_other_threads()
    {
        var goesOn = true;
        _loop.Post(new Work(Step));

        Assert.Same(_loop, await Work.On(_loop, () => Loop.Current, WorkKind.Gathering));
        await Work.On(_loop, () => goesOn = false);

        void Step()
        {
            if (goesOn)
                Loop.Queue(new Work(Step));
        }
    }

    [Fact]
    public async Task No_wake_up_is_lost_and_an_idle_loop_does_nothing()
    {
        const int Posts = 20_000;

        for (var i = 0; i < Posts; i++)
            await Work.On(_loop, () => 0);

        await Eventually.Holds(() => _loop.Position == (null, Posts), "the loop rests");
    }

    [Fact]
    public async Task Work_does_not_see_the_ambient_state_of_earlier_work()
    {
        var ambient = new AsyncLocal<string>();

        await Work.On(_loop, () => ambient.Value = "of other work");

        Assert.Null(await Work.On(_loop, () => ambient.Value));
    }

    [Fact]
    public async Task No_work_is_lost_when_the_loop_ends_and_its_thread_ends_too()
    {
        const int Posts = 200;
        for (var round = 0; round < Posts; round++)
        {
            using var loop = new Loop("brief");
            var thread = await Work.On(loop, () => Thread.CurrentThread);
            var ran = new List<Task>();
            for (var i = 0; i < Posts; i++)
            {
                if (i == round)
                    loop.Dispose();
                ran.Add(Work.On(loop, () => 0, (WorkKind)(i % 3)));
            }

            await Task.WhenAll(ran);
            Assert.True(thread.Join(Eventually.Patience));
        }
    }

    [Fact]
    public async Task While_work_waits_aside_the_loop_goes_on_and_the_pool_runs_what_may_wait_too()
    {
        using var disk = new ManualResetEventSlim();
        var waiting = Work.On(
            _loop,
            () =>
            {
                Loop.StepAside();
                disk.Wait();
                return Thread.CurrentThread;
            },
            WorkKind.MayWait);

        Assert.Same(_loop, await Work.On(_loop, () => Loop.Current));
        Assert.True(await Work.On(_loop, () => Thread.CurrentThread.IsThreadPoolThread, WorkKind.MayWait));

        disk.Set();
        Assert.True((await waiting).Join(Eventually.Patience));
        Assert.Same(_loop, await Work.On(_loop, () => Loop.Current, WorkKind.MayWait));
    }

    [Fact]
    public async Task A_sync_on_a_loop_is_reported_and_leaves_it()
    {
        using var folder = new TestFolder();
        var calls = new List<string>();
        _loop.OnBlocked = calls.Add;

        var after = await Work.On(_loop, () =>
        {
            DiskSync.Replace(Path.Combine(folder.Path, "file"), "content"u8);
            return Loop.Current;
        });

        Assert.Equal(["a sync of a file"], calls);
        Assert.Null(after);
    }

    [Fact]
    public async Task A_method_that_leaves_a_loop_goes_on_in_the_pool()
    {
        Assert.True(await await Work.On(_loop, LeaveAsync));

        static async Task<bool> LeaveAsync()
        {
            await Loop.Leave();
            return Thread.CurrentThread.IsThreadPoolThread;
        }
    }
}
