using CliWrap;
using CliWrap.Buffered;

namespace KvTesting.Processes;

/// <summary>Runs a program to its end. A node needs a <see cref="ChildProcess"/>, which watches its log.</summary>
public static class OneShot
{
    /// <summary>The exit code is the caller's to judge.</summary>
    /// <param name="limit">The program is killed when it takes longer, and the task is cancelled.</param>
    public static async Task<BufferedCommandResult> TryAsync(this Command command, TimeSpan? limit = null)
    {
        using var end = new CancellationTokenSource(limit ?? Timeout.InfiniteTimeSpan);
        return await command.WithValidation(CommandResultValidation.None).ExecuteBufferedAsync(end.Token);
    }

    /// <summary>Blocks, for constructors and <c>Dispose</c>. The exit code is the caller's to judge.</summary>
    public static BufferedCommandResult Try(this Command command) =>
        // On the pool, since the caller may block the only thread of its synchronization context.
        Task.Run(() => command.TryAsync()).GetAwaiter().GetResult();

    /// <summary>Blocks, for constructors and <c>Dispose</c>.</summary>
    /// <returns>The standard output.</returns>
    /// <exception cref="InvalidOperationException">The program has failed.</exception>
    public static string Succeed(this Command command)
    {
        var result = command.Try();
        return result.IsSuccess
            ? result.StandardOutput
            : throw new InvalidOperationException($"{command} has failed:\n{result.StandardError}");
    }
}
