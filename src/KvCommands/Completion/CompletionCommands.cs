namespace KvCommands.Completion;

/// <summary><c>akka-kv completion</c>, and the hidden command that its scripts call.</summary>
internal static class CompletionCommands
{
    private static readonly Argument<string> Shell =
        new Argument<string>("shell") { Description = "the shell that is to load the script" }
            .AcceptOnlyFromAmong("bash", "zsh", "powershell");

    /// <summary>
    /// The line up to the cursor, from the program's name on. Each word follows a colon, so that the parser takes none
    /// for an option, and Windows PowerShell drops no empty one.
    /// </summary>
    private static readonly Argument<string[]> Words = new("words") { Arity = new(2, 100_000) };

    public static Command Script()
    {
        var command = new Command("completion", "Prints a script that makes a shell complete these commands") { Shell };
        command.SetAction(parsed =>
        {
            var name = $"completion.{parsed.GetRequiredValue(Shell)}";
            using var script = new StreamReader(typeof(CompletionCommands).Assembly.GetManifestResourceStream(name)!);
            return Print(parsed, script.ReadToEnd().ReplaceLineEndings("\n"));
        });
        return command;
    }

    /// <summary>Prints "files" or "words", and then one suggestion a line.</summary>
    public static Command Complete()
    {
        var command = new Command("complete") { Words };
        command.Hidden = true;
        command.SetAction(parsed =>
        {
            var words = Array.ConvertAll(parsed.GetRequiredValue(Words), one => one.StartsWith(':') ? one[1..] : one);
            var found = Suggestions.For(parsed.RootCommandResult.Command, words[1..^1], words[^1]);
            return Print(parsed, string.Join('\n', found.Words.Prepend(found.WantsFiles ? "files" : "words")) + "\n");
        });
        return command;
    }

    private static int Print(ParseResult parsed, string text)
    {
        parsed.InvocationConfiguration.Output.Write(text);
        return ExitCode.CleanStop;
    }
}
