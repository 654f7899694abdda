using KvCommands.Bulk.Formats;

namespace KvCommands.Bulk.Import;

/// <summary>The messages that differ between the commands that import, because their options do.</summary>
/// <param name="HowToResume">Appended to the report of an early end, if progress was saved.</param>
/// <param name="HowToRepeat">Appended if it was not.</param>
/// <param name="Rejection">Says why a record ends the run.</param>
internal sealed record ImportWording(string Noun, string HowToResume, string HowToRepeat, Func<Item, string> Rejection)
{
    public static ImportWording Default { get; } = new(
        "import",
        HowToResume: " To continue, repeat the command with --resume.",
        HowToRepeat: "",
        item => $"{item.Location}: {item.Problem} To skip bad lines, add --skip-bad-lines.");
}
