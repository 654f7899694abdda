using System.Diagnostics;
using Akka.Kv.Client;

namespace KvBench.Loads;

/// <summary>A load in which each caller sends its next request when the last is answered.</summary>
/// <param name="callers">Each makes one request.</param>
internal sealed class ClosedLoop(IReadOnlyList<Func<ValueTask<Answer>>> callers)
{
    /// <summary>A request that is still open this long after the end of its turn ends the benchmark.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    /// <summary>Keeps the callers of a dead server from spinning.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(5);

    private IReadOnlyList<Func<ValueTask<Answer>>> Callers => callers;

    /// <summary>The callers of several loops as one load.</summary>
    public static ClosedLoop Together(IEnumerable<ClosedLoop> loops) =>
        new([.. loops.SelectMany(loop => loop.Callers)]);

    /// <summary>Callers that use the .NET client.</summary>
    public static ClosedLoop Of(IEnumerable<KvClient> clients, Func<KvClient, Task> call) =>
        new([.. clients.Select<KvClient, Func<ValueTask<Answer>>>(kv => () => AnswerOf(call(kv)))]);

    /// <param name="tally">Null = the turn is not measured.</param>
    public Task Run(TimeSpan length, Tally? tally = null) => Run(Task.Delay(length), tally ?? new Tally());

    /// <summary>Sends requests until a task ends. The turn lasts until the last of them is answered.</summary>
    /// <exception cref="TimeoutException">The store has stopped answering.</exception>
    public async Task Run(Task end, Tally tally)
    {
        var clock = Stopwatch.StartNew();
        var before = Environment.CpuUsage.TotalTime;
        var calling = Task.WhenAll(callers.Select((call, caller) => Repeat(caller, call, end, tally)));
        await end;
        await calling.WaitAsync(Timeout);
        tally.EndTurn(clock.Elapsed, Environment.CpuUsage.TotalTime - before);
        // Leaves the sockets' thread.
        await Task.Yield();
    }

    private static async Task Repeat(int caller, Func<ValueTask<Answer>> call, Task end, Tally tally)
    {
        var lastSuccess = Stopwatch.GetTimestamp();
        var inTime = 0;
        while (!end.IsCompleted)
        {
            var sent = Stopwatch.GetTimestamp();
            var answer = await call();
            var now = Stopwatch.GetTimestamp();
            tally.Add(answer, Stopwatch.GetElapsedTime(sent, now), Stopwatch.GetElapsedTime(lastSuccess, now));
            // After the end even a starved caller gets through, since its rivals stop.
            if (answer.IsSuccess && !end.IsCompleted)
                inTime++;
            if (answer.IsSuccess)
                lastSuccess = now;
            else
                await Task.Delay(PauseAfterFailure);
        }

        tally.Credit(caller, inTime);
    }

    private static async ValueTask<Answer> AnswerOf(Task call)
    {
        try
        {
            await call;
            return Answer.Success;
        }
        catch (KvException error) when (error is not KvRefusedException)
        {
            return new Answer(error.GetType().Name);
        }
    }
}
