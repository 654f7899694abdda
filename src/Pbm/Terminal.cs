using Pbm.Platform;

namespace Pbm;

/// <summary>Reads lines from a terminal, with editing, history and completion.</summary>
/// <remarks>
/// PrettyPrompt (6.0) cannot replace it. It throws on a terminal that reports no size, reads the plain lines of
/// <c>~/.pbm_history</c> as Base64, and departs from a shell's keys: Ctrl+A selects all, and Ctrl+D does not quit.
/// </remarks>
/// <param name="complete">Returns the completions of a line's last word.</param>
internal sealed class Terminal(string prompt, Func<string, Task<string[]>> complete, History history)
{
    /// <summary>Used when the terminal does not report its width.</summary>
    private const int UsualWidth = 80;

    /// <summary>Null at the end of input (Ctrl+D).</summary>
    public async Task<string?> ReadLineAsync()
    {
        history.Begin();
        Console.TreatControlCAsInput = true;
        try
        {
            var line = await EditAsync();
            Console.WriteLine();
            history.Add(line ?? "");
            return line;
        }
        finally
        {
            Console.TreatControlCAsInput = false;
        }
    }

    private async Task<string?> EditAsync()
    {
        var line = EditedLine.Empty;
        while (true)
        {
            Draw(line);
            var key = Console.ReadKey(intercept: true);
            switch (key.Key, EditedLine.HasControl(key))
            {
                case (ConsoleKey.Enter, _):
                    return line.Text;
                case (ConsoleKey.C, true):
                    return "";
                case (ConsoleKey.D, true) when line.Text.Length == 0:
                    return null;
                case (ConsoleKey.UpArrow, _) or (ConsoleKey.P, true):
                    line = history.Back() is { } former ? EditedLine.Of(former) : line;
                    break;
                case (ConsoleKey.DownArrow, _) or (ConsoleKey.N, true):
                    line = EditedLine.Of(history.Forward());
                    break;
                case (ConsoleKey.Tab, _):
                    line = await CompleteAsync(line);
                    break;
                default:
                    line = line.Press(key);
                    break;
            }
        }
    }

    private async Task<EditedLine> CompleteAsync(EditedLine line)
    {
        var before = line.Text[..line.Cursor];
        try
        {
            var words = await complete(before);
            if (words.Length == 0)
                return line;
            var begun = before.Length - (before.LastIndexOf(' ') + 1);
            var more = CommonStart(words)[begun..];
            if (words.Length > 1 && more.Length == 0)
                Console.WriteLine($"\n{string.Join("  ", words)}");
            return line.Insert(words.Length == 1 ? more + " " : more);
        }
        catch (NoAnswerException lost)
        {
            Console.WriteLine($"\n{lost.Message}");
            return line;
        }
    }

    private static string CommonStart(IEnumerable<string> words) => words.Aggregate((left, right) =>
        left[..left.AsSpan().CommonPrefixLength(right)]);

    /// <summary>Scrolls a line that is wider than the terminal, to keep the cursor visible.</summary>
    private void Draw(EditedLine line)
    {
        var width = Console.WindowWidth is > 0 and var known ? known : UsualWidth;
        var room = Math.Max(width - prompt.Length - 1, 10);
        var first = Math.Max(line.Cursor - room, 0);
        var seen = line.Text.Substring(first, Math.Min(room, line.Text.Length - first));
        ScreenLine.Show(prompt + seen, prompt.Length + line.Cursor - first, width);
    }
}
