using KvNode.Storage;

namespace KvNode.Hosting;

/// <summary>
/// Keeps the JIT compiler from holding up requests during a move, whose code has hardly run before. The pool gets spare
/// threads, since others stall on first calls, and the thread that optimizes hot code gets a lower priority. Outside a
/// move, the first would cost throughput and the second would slow the warm-up.
/// </summary>
internal static class MoveThreads
{
    /// <summary>The thread ends when it is idle, and the next one has the usual priority.</summary>
    public const string Optimizer = ".NET Tiered Com";

    public const int Spare = 2;

    /// <summary>More new code runs after the ring has changed: partitions are shed, and their keepers move.</summary>
    public static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Finding the optimizer reads a file for each thread of the process.</summary>
    private const int LooksPerSearch = 8;

    /// <param name="setMinThreads"><see cref="ThreadPool.SetMinThreads"/>. A number that the user has forced on the
    /// runtime stays.</param>
    public static IDisposable Watch(
        Func<bool> isMoving, int nice, Func<int, int, bool> setMinThreads, TimeProvider time)
    {
        ThreadPool.GetMinThreads(out var workers, out var completions);
        var (movedAt, looks) = (default(long?), 0);
        return time.CreateTimer(_ => Adapt(), null, LookInterval, LookInterval);

        void Adapt()
        {
            movedAt = isMoving() ? time.GetTimestamp() : movedAt;
            var moves = movedAt is { } last && time.GetElapsedTime(last) < Aftermath;
            setMinThreads(moves ? workers + Spare : workers, completions);
            looks = moves ? looks + 1 : 0;
            if (looks % LooksPerSearch == 1)
                BackgroundThread.Adopt(Optimizer, nice);
        }
    }
}
