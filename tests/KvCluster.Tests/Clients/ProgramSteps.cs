using CliWrap;

namespace KvCluster.Tests.Clients;

/// <summary>The programs of these tests print a line at each step, and finish when their input ends.</summary>
internal static class ProgramSteps
{
    /// <summary>Unlike <see cref="OneShot.Succeed"/> it shows both streams, since linters report to either.</summary>
    /// <param name="minutes">After which the command counts as hung.</param>
    public static async Task MustPass(this Command command, int minutes = 4)
    {
        var result = await command.TryAsync(TimeSpan.FromMinutes(minutes));
        Assert.True(result.IsSuccess, $"{command} has failed:\n{result.StandardOutput}{result.StandardError}");
    }

    /// <returns>The rest of the first line that begins with the word.</returns>
    public static async Task<string> Says(this ChildProcess program, string word)
    {
        var output = await Eventually.Holds(
            () => Task.FromResult(program.Output), text => LineIn(text) is not null, word, Eventually.Patience);
        return LineIn(output)![word.Length..].Trim();

        string? LineIn(string text) =>
            text.Split('\n').FirstOrDefault(line => line.StartsWith(word, StringComparison.Ordinal));
    }

    /// <summary>For a program that prints each line of its input once it has made further progress.</summary>
    public static async Task Repeats(this ChildProcess program, string line)
    {
        await program.Input.WriteAsync(Encoding.UTF8.GetBytes($"{line}\n"));
        await program.Input.FlushAsync();
        await program.Says(line);
    }

    /// <summary>A step needs progress of every caller, so a pause lasts until its requests have timed out.</summary>
    public static async Task OutlastsAKillAndAPause(this ChildProcess program, Cluster cluster)
    {
        await program.Repeats("started");
        await cluster[0].Kill();
        await program.Repeats("killed");
        await cluster.Restart(cluster[0]);
        await program.Repeats("restarted");
        cluster[1].Pause();
        await program.Repeats("paused");
        cluster[1].Resume();
        await program.Repeats("resumed");
    }

    /// <returns>All that it has printed, once it has ended by itself.</returns>
    public static async Task<string> Finish(this ChildProcess program, int exitCode = 0)
    {
        program.Input.Close();
        await program.WaitForExit(Eventually.Patience);
        Assert.True(program.ExitCode == exitCode, $"it ended with {program.ExitCode}:\n{program.Output}");
        return program.Output;
    }
}
