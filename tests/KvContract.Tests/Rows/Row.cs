using System.Text.RegularExpressions;

namespace KvContract.Tests.Rows;

/// <summary>One check of the contract.</summary>
/// <param name="Client">The options that replace the usual ones.</param>
/// <param name="Check">Throws if the client breaks the contract.</param>
internal sealed record Row(string Name, string Why, JsonObject? Client, Func<Scene, Task> Check)
{
    /// <summary>Many rows wait for a second or two. More at once would only slow each other down.</summary>
    private const int AtOnce = 24;

    /// <summary>Whether <c>KV_CONTRACT_ROWS</c> selects it.</summary>
    public bool IsSelected => Regex.IsMatch(Name, Environment.GetEnvironmentVariable("KV_CONTRACT_ROWS") ?? "");

    /// <returns>A report on each row that has failed, by its name.</returns>
    public static async Task<SortedDictionary<string, string>> Run(Rings rings, Driver driver, IEnumerable<Row> rows)
    {
        // Started here, so that a failed build is reported once.
        rings.ProcessOf(driver);
        var failures = new SortedDictionary<string, string>(StringComparer.Ordinal);
        await Parallel.ForEachAsync(rows, new ParallelOptions { MaxDegreeOfParallelism = AtOnce }, async (row, _) =>
        {
            var scene = new Scene(rings, driver, row.Client);
            var error = await Record.ExceptionAsync(() => row.Check(scene));
            var requests = scene.Describe();
            var closing = await Record.ExceptionAsync(scene.Close);
            if ((error ?? closing) is not { Message: var message })
                return;
            lock (failures)
                failures[row.Name] = $"{row.Name}\n  {message}\n  Why: {row.Why}\n{requests}";
        });
        return failures;
    }
}
