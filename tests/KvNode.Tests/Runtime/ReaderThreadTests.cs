using KvNode.Runtime;

namespace KvNode.Tests.Runtime;

public sealed class ReaderThreadTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly ReaderThread _reader = new();

    [Fact]
    public async Task A_little_work_and_what_follows_from_it_runs_on_the_reader_in_order()
    {
        var order = new List<string>();

        await OnReader(() =>
        {
            ReaderThread.Queue(new Work(() => ReaderThread.Queue(new Work(() => Note("third")))));
            ReaderThread.Queue(new Work(() => Note("second")));
            Note("first");
            _reader.FinishTurn();
            Note("last");
        });

        Assert.Equal(["first", "second", "third", "last"], order);

        void Note(string step) => order.Add(ReaderThread.Current == _reader ? step : "elsewhere");
    }

    [Theory]
    [InlineData(ReaderThread.MaxWaiting, true)]
    [InlineData(ReaderThread.MaxWaiting + 1, false)]
    public async Task Work_stays_together_on_the_reader_or_in_the_pool(int items, bool isOnReader)
    {
        List<Task<bool>> places = [];

        await OnReader(() => places = QueueProbes(items));

        Assert.Equal(Enumerable.Repeat(isOnReader, items), await Task.WhenAll(places).WaitAsync(Limit));
    }

    [Fact]
    public async Task After_too_much_work_the_reader_rests_and_then_works_again()
    {
        List<Task<bool>> places = [];

        await OnReader(() =>
        {
            QueueProbes(ReaderThread.MaxWaiting + 1);
            for (var turn = 0; turn <= ReaderThread.Rest; turn++)
            {
                places.AddRange(QueueProbes(1));
                _reader.FinishTurn();
            }
        });

        bool[] expected = [.. Enumerable.Repeat(false, ReaderThread.Rest), true];
        Assert.Equal(expected, await Task.WhenAll(places).WaitAsync(Limit));
    }

    [Fact]
    public async Task Work_that_never_ends_moves_to_the_pool()
    {
        var onReader = 0;
        var moved = new TaskCompletionSource();

        await OnReader(Step);

        await moved.Task.WaitAsync(Limit);
        Assert.Equal(1 + ReaderThread.MaxInTurn, onReader);

        void Step()
        {
            if (ReaderThread.Current is null)
            {
                moved.SetResult();
                return;
            }

            onReader++;
            ReaderThread.Queue(new Work(Step));
        }
    }

    [Fact]
    public async Task Work_sees_no_ambient_state_of_other_work_or_of_the_caller()
    {
        var ambient = new AsyncLocal<string> { Value = "of the caller" };
        var seen = "nothing has run";

        await OnReader(() =>
        {
            ReaderThread.Queue(new Work(() => ambient.Value = "of other work"));
            ReaderThread.Queue(new Work(() => seen = ambient.Value));
        });

        Assert.Null(seen);
    }

    [Fact]
    public async Task A_loop_that_yields_goes_on_without_the_reader()
    {
        var resume = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        List<Task<bool>> places = [];

        await _reader.RunAsync(async () =>
        {
            ReaderThread.Queue(new Work(resume.SetResult));
            await resume.Task;
            places = QueueProbes(1);
        }).WaitAsync(Limit);

        Assert.False(await Assert.Single(places).WaitAsync(Limit));
    }

    /// <returns>For each item, whether it has run on a reader.</returns>
    private static List<Task<bool>> QueueProbes(int count) =>
    [
        .. Enumerable.Range(0, count).Select(_ =>
        {
            var place = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
            ReaderThread.Queue(new Work(() => place.SetResult(ReaderThread.Current is not null)));
            return place.Task;
        }),
    ];

    private Task OnReader(Action read) => _reader.RunAsync(() =>
    {
        read();
        return Task.CompletedTask;
    }).WaitAsync(Limit);

    private sealed class Work(Action action) : IThreadPoolWorkItem
    {
        public void Execute() => action();
    }
}
