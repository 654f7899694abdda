using KvNode.Hosting;
using KvNode.Storage;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Hosting;

public sealed class MoveThreadsTests
{
    [Fact]
    public void A_move_lowers_the_optimizer_once_and_adds_pool_threads_until_its_aftermath_ends()
    {
        var (time, isMoving, seen) = (new FakeTimeProvider(), false, new List<(int Nice, int Threads)>());
        ThreadPool.GetMinThreads(out var threads, out _);
        var (usual, set) = (NiceOf("self"), threads);
        using var watch = MoveThreads.Watch(() => isMoving, nice: 2, (workers, _) => (set = workers) > 0, time);

        BackgroundThread.Start(MoveThreads.Optimizer, nice: 0, () =>
        {
            foreach (var moves in (bool[])[false, true, false, false])
            {
                isMoving = moves;
                time.Advance(MoveThreads.Aftermath * 0.6);
                seen.Add((NiceOf("thread-self"), set));
            }
        }).Join();

        var (lowered, more) = (Math.Min(19, usual + 2), threads + MoveThreads.Spare);
        Assert.Equal([(usual, threads), (lowered, more), (lowered, more), (lowered, threads)], seen);
        Assert.Equal(usual, NiceOf("self"));
    }

    /// <summary>The 19th field of proc_pid_stat(5). The second, the name, may hold spaces.</summary>
    private static int NiceOf(string task) =>
        int.Parse(File.ReadAllText($"/proc/{task}/stat").Split(") ")[^1].Split(' ')[16], null);
}
