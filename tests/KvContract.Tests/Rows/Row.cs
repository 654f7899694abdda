using System.Text.RegularExpressions;

namespace KvContract.Tests.Rows;

/// <summary>One check of the contract.</summary>
/// <param name="Client">The options that replace the usual ones.</param>
/// <param name="Check">Throws if the client breaks the contract.</param>
internal sealed record Row(string Name, string Why, JsonObject? Client, Func<Scene, Task> Check)
{
    /// <summary>Many rows wait for a second or two. More at once would only slow each other down.</summary>
    private const int AtOnce = 24;

    /// <summary>How often a row starts over because its calls have not met.</summary>
    private const int MostTries = 10;

    /// <summary>Its calls on single keys begin in <see cref="Company"/>.</summary>
    public bool HasCompany { get; init; }

    /// <summary>Its calls come in a burst that it has measured out, so it takes no company.</summary>
    public bool IsBurst { get; init; }

    /// <summary>With company, the row checks that its call has shared a request.</summary>
    public bool MustShare { get; init; }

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
            if (await row.Run(rings, driver) is not { } report)
                return;
            lock (failures)
                failures[row.Name] = report;
        });
        return failures;
    }

    public Row WithAutoBatch()
    {
        var options = Client?.DeepClone().AsObject() ?? [];
        options["autoBatch"] = true;
        return this with { Client = options, HasCompany = !IsBurst };
    }

    /// <returns>Null if the row has passed.</returns>
    private async Task<string?> Run(Rings rings, Driver driver)
    {
        for (var tries = 1; ; tries++)
        {
            var scene = new Scene(rings, driver, Client) { HasCompany = HasCompany };
            var error = await Record.ExceptionAsync(() => Check(scene));
            var requests = scene.Describe();
            var closing = await Record.ExceptionAsync(scene.Close);
            if (error is NoCompanyException && tries < MostTries)
                continue;
            return (error ?? closing) is { } failure ? $"{Name}\n  {failure.Message}\n  Why: {Why}\n{requests}" : null;
        }
    }
}
