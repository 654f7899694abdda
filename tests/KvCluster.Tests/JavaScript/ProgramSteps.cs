namespace KvCluster.Tests.JavaScript;

/// <summary>The programs in programs/ print a line at each step, and finish when their input ends.</summary>
internal static class ProgramSteps
{
    /// <returns>The rest of the first line that begins with the word.</returns>
    public static async Task<string> Says(this ChildProcess program, string word)
    {
        var output = await Eventually.Holds(
            () => Task.FromResult(program.Output), text => LineIn(text) is not null, word, Eventually.Patience);
        return LineIn(output)![word.Length..].Trim();

        string? LineIn(string text) =>
            text.Split('\n').FirstOrDefault(line => line.StartsWith(word, StringComparison.Ordinal));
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
