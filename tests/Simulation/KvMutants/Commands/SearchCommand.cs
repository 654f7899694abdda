using System.Globalization;
using KvMutants.Running;

namespace KvMutants.Commands;

/// <summary>Looks for seeded bugs one after the other, and prints a line of a table for each.</summary>
internal static class SearchCommand
{
    private const int MostText = 100;

    /// <returns>The exit status.</returns>
    public static async Task<int> Run(IReadOnlyList<Mutant> mutants, ulong firstSeed, int? seeds)
    {
        using var search = new Search(mutants);
        var missed = 0;
        Write("bug", "seeds", "seconds", "first objection");
        foreach (var mutant in mutants)
        {
            var finding = await search.Find(mutant, firstSeed, seeds);
            missed += finding.Seeds is null ? 1 : 0;
            Write(
                mutant.Name,
                finding.Seeds is 0 ? "test" : finding.Seeds?.ToString(CultureInfo.InvariantCulture) ?? "MISSED",
                finding.Took.TotalSeconds.ToString("F1", CultureInfo.InvariantCulture),
                finding.Said.Length > MostText ? finding.Said[..MostText] : finding.Said);
        }

        Console.WriteLine($"{mutants.Count - missed} of {mutants.Count} found");
        return missed == 0 ? 0 : 1;
    }

    private static void Write(string name, string seeds, string seconds, string said) =>
        Console.WriteLine($"{name,-50} {seeds,6} {seconds,7}  {said}");
}
