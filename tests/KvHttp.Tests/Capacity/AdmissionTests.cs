using KvHttp.Load;

namespace KvHttp.Tests.Capacity;

public sealed class AdmissionTests
{
    private const int Mebibyte = 1 << 20;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();
    private readonly Lane _lane = new(3, "full");
    private readonly Admission _admission;

    /// <summary>Large requests are admitted up to 11 MiB.</summary>
    private readonly MemoryBudget _budget = new(16 * Mebibyte);

    public AdmissionTests() => _admission =
        new Admission(Listener.Settings with { TimeProvider = _time }, _budget, (_, _) => { }, CancellationToken.None);

    [Fact]
    public async Task A_cheap_request_does_not_overtake_a_costly_one_and_the_wait_counts_against_the_timeout()
    {
        var first = await Enter(new(_lane, 1));
        var (costly, cheap) = (Enter(new(_lane, 3)), Enter(new(_lane, 1)));
        _time.Advance(Second / 2);

        first.Dispose();

        Assert.Equal((1.5 * Second, 1), ((await costly).LeftOf(2 * Second), _admission.Waiting));
        (await costly).Dispose();
        Assert.Null((await cheap).Refusal);
    }

    [Fact]
    public async Task After_half_its_timeout_a_request_is_refused_and_the_next_one_moves_up()
    {
        await Enter(Memory(8));
        var (large, smaller) = (Enter(Memory(4)), Enter(Memory(1), seconds: 60));
        Assert.Equal((2, 0, true), (_admission.Waiting, _budget.Refusals, _budget.IsShort));

        _time.Advance(Second);

        Assert.Equal(MemoryLease.Refusal, (await large).Refusal);
        Assert.Null((await smaller).Refusal);
        Assert.Equal((9 * Mebibyte, 1, false), (_budget.Used, _budget.Refusals, _budget.IsShort));
    }

    [Fact]
    public async Task Once_a_request_has_waited_in_vain_waits_are_short_until_the_queue_is_empty()
    {
        var running = await Enter(new(_lane, 3));
        var (expired, patient) = (Enter(new(_lane, 3)), Enter(new(_lane, 3), seconds: 60));
        _time.Advance(Second);
        await expired;

        var shed = Enter(new(_lane, 1));
        _time.Advance(Second / 4);
        Assert.Equal("full", (await shed).Refusal);

        running.Dispose();
        var later = Enter(new(_lane, 1));
        _time.Advance(Second / 2);
        (await patient).Dispose();
        Assert.Null((await later).Refusal);
    }

    [Fact]
    public async Task Small_requests_overtake_a_large_one_only_within_their_quarter()
    {
        var held = Memory(8);
        await Enter(held);
        var large = Enter(Memory(7));

        var small = Enumerable.Range(0, 100).Select(_ => Enter(Memory(1 / 16.0))).ToList();

        Assert.Equal(64, small.Count(request => request.IsCompleted));
        held.Lease!.Dispose();
        Assert.All(await Task.WhenAll([large, .. small]), pass => Assert.Null(pass.Refusal));
    }

    [Fact]
    public async Task A_crowd_in_one_lane_takes_turns_with_another_lane()
    {
        var held = Memory(10);
        await Enter(held);
        for (var i = 0; i < 20; i++)
            _ = Enter(Memory(5) with { Lane = _admission.Lanes.WokenPolls });
        var put = Enter(Memory(5));

        held.Lease!.Dispose();

        Assert.Null((await put).Refusal);
        Assert.Equal(19, _admission.Waiting);
    }

    [Fact]
    public void Clients_take_turns_at_a_lane()
    {
        var room = new WaitingRoom(_budget);
        var flood = Enumerable.Range(0, 14).Select(_ => room.Add(Upload(), "flood")).ToList();
        Assert.Equal((false, true), (room.HasRoomFor(Upload(), "flood"), room.HasRoomFor(Upload(), "modest")));
        var modest = room.Add(Upload(), "modest");

        room.Admit();

        Assert.Equal((2, true), (flood.Count(waiter => waiter.Task.IsCompleted), modest.Task.IsCompleted));

        Cost Upload() => new(_lane, 1) { Unread = Mebibyte };
    }

    [Fact]
    public async Task A_request_holds_neither_permits_nor_memory_while_it_lacks_the_other()
    {
        var running = await Enter(Memory(8) with { Lane = _lane, Permits = 3 });
        _ = Enter(Memory(2) with { Lane = _lane, Permits = 1 });
        Assert.Equal((8 * Mebibyte, false), (_budget.Used, _budget.IsShort));

        await Enter(Memory(3));
        running.Dispose();

        Assert.Equal((0, true), (_lane.Taken, _budget.IsShort));
    }

    [Fact]
    public async Task A_response_that_is_underway_passes_the_requests_that_wait_for_its_memory()
    {
        var range = Memory(5) with { Lane = _lane, Permits = 1 };
        (await Enter(range)).Dispose();
        var newcomer = Enter(Memory(10) with { Lane = _lane, Permits = 1 });

        Assert.Null((await Enter(range with { Bytes = 6 * Mebibyte, IsUnderway = true })).Refusal);

        range.Lease!.Dispose();
        Assert.Null((await newcomer).Refusal);
    }

    [Fact]
    public async Task Only_a_lease_that_cannot_wait_grows_past_the_queue()
    {
        await Enter(Memory(8));
        _ = Enter(Memory(4));
        using MemoryLease read = _budget.Lease(), stream = _budget.Lease();
        read.CanWait = true;

        Assert.Equal((false, true), (read.TryGrowTo(Mebibyte), stream.TryGrowTo(4 * Mebibyte)));
        Assert.Equal((Mebibyte, 0), (read.Lacked, _budget.Refusals));
    }

    [Fact]
    public async Task Waiting_bodies_add_up_to_at_most_one_budget_whose_end_is_for_other_clients()
    {
        await Enter(Memory(10));

        var uploads = Enumerable.Range(0, 17).Select(_ => Enter(Memory(4) with { Unread = Mebibyte })).ToList();

        Assert.Equal((MemoryLease.Refusal, 14), ((await uploads[^1]).Refusal, _admission.Waiting));
        Assert.Null((await Enter(Memory(0.01))).Refusal);
    }

    [Fact]
    public async Task Concurrent_requests_never_exceed_a_limit_and_none_is_forgotten()
    {
        await Parallel.ForAsync(0, 20_000, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (i, _) =>
        {
            var cost = Memory(i % 7) with { Lane = _lane, Permits = 1 + i % 2 };
            using var lease = cost.Lease;
            using var pass = await Enter(cost);
            await Task.Yield();
            Assert.InRange(_lane.Taken, 1, 3);
            Assert.InRange(_budget.Used, cost.Bytes, 11 * Mebibyte);
        });

        Assert.Equal((0, 0, 0), (_lane.Taken, _budget.Used, _admission.Waiting));
    }

    private Cost Memory(double mebibytes) =>
        new(_admission.Lanes.Bodies, Permits: 0, _budget.Lease(), (long)(mebibytes * Mebibyte));

    private Task<Admission.Pass> Enter(Cost cost, int seconds = 2) =>
        _admission.EnterAsync(cost, seconds * Second).AsTask().WaitAsync(Eventually.Patience);
}
