namespace Pbm;

/// <summary>Takes commands line by line, from a terminal or a pipe.</summary>
internal sealed class Prompt(NodeClient node)
{
    /// <returns>The exit code: that of the last command that did not succeed, if any.</returns>
    public async Task<int> RunAsync()
    {
        if (Console.IsInputRedirected)
            return await RunAsync(() => Console.In.ReadLineAsync(), words => node.RunAsync(words));
        try
        {
            // Check that the node is reachable before showing a prompt.
            await node.CompleteAsync("");
        }
        catch (NoAnswerException lost)
        {
            await Console.Error.WriteLineAsync(lost.Message);
            return lost.ExitCode;
        }

        var terminal = new Terminal($"[{node.Address}] pbm> ", node.CompleteAsync, new History(History.File));
        await RunAsync(terminal.ReadLineAsync, RunInterruptiblyAsync);
        return Program.Done;
    }

    private static async Task<int> RunAsync(Func<Task<string?>> readLine, Func<string[], Task<int>> run)
    {
        var exitCode = Program.Done;
        while (await readLine() is { } line)
        {
            var words = CommandWords.Split(line);
            if (words is ["exit" or "quit"])
                break;
            if (words is [])
                continue;
            if (words is null)
                await Console.Error.WriteLineAsync("missing closing quote");
            var code = words is null ? Program.BadUsage : await run(words);
            exitCode = code == Program.Done ? exitCode : code;
        }

        return exitCode;
    }

    /// <summary>Ctrl+C ends the command; pressed again, it ends pbm.</summary>
    private async Task<int> RunInterruptiblyAsync(string[] words)
    {
        using var interrupt = new CancellationTokenSource();
        void End(object? sender, ConsoleCancelEventArgs pressed)
        {
            pressed.Cancel = !interrupt.IsCancellationRequested;
            interrupt.Cancel();
        }

        Console.CancelKeyPress += End;
        try
        {
            return await node.RunAsync(words, interrupt.Token);
        }
        finally
        {
            Console.CancelKeyPress -= End;
        }
    }
}
