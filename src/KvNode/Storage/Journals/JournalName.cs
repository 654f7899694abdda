using System.Globalization;

namespace KvNode.Storage.Journals;

/// <summary>
/// Builds a journal's persistence id from the state's id and a counter. The id shows which state the events belong to,
/// and whether that state is older than the events.
/// </summary>
internal static class JournalName
{
    public const string Prefix = "journal-";

    /// <summary>Returns the name of the state's next journal.</summary>
    /// <param name="former">The current journal's name; empty if there is none yet.</param>
    /// <param name="state">The state's id.</param>
    public static string After(string former, string state) =>
        string.Create(CultureInfo.InvariantCulture, $"{Prefix}{state}-{NumberOf(former, state) + 1}");

    /// <returns>The counter in the name; 0 if the journal belongs to another state.</returns>
    public static long NumberOf(string journal, string state)
    {
        var prefix = $"{Prefix}{state}-";
        return journal.StartsWith(prefix, StringComparison.Ordinal)
            && long.TryParse(journal[prefix.Length..], CultureInfo.InvariantCulture, out var number)
                ? number
                : 0;
    }
}
