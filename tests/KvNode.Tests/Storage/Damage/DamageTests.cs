using System.Text.RegularExpressions;
using Xunit.Abstractions;

namespace KvNode.Tests.Storage.Damage;

/// <summary>
/// A node on a damaged file either refuses to start, with a message that names the file, or it serves, and then answers
/// with the right value or with an error: never with a wrong one, never as if there were none. <c>KV_DAMAGE_CASES</c>
/// and <c>KV_DAMAGE_SEED</c> make the run longer, or another one.
/// </summary>
public sealed class DamageTests(PreparedFolders prepared, ITestOutputHelper output) : IClassFixture<PreparedFolders>
{
    private static readonly int Cases = LongRun.Number("KV_DAMAGE_CASES", 4);
    private static readonly int Seed = LongRun.Number("KV_DAMAGE_SEED", 1);

    [Theory, Needs(Need.Time)]
    [InlineData("journal.db", false)]
    [InlineData("journal.db-wal", true)]
    [InlineData("segments/*.seg", true)]
    [InlineData("segments/index", true)]
    [InlineData("state/*.sst", false)]
    [InlineData("state/MANIFEST-*", false)]
    [InlineData("state/CURRENT", true)]
    [InlineData("state/OPTIONS-*", true)]
    [InlineData("state/IDENTITY", true)]
    [InlineData("clock", true)]
    [InlineData("format", true)]
    [InlineData("ring", true)]
    public async Task A_damaged_file_is_refused_or_served_without_a_wrong_answer(string pattern, bool killed)
    {
        var whole = killed ? prepared.Killed : prepared.Merged;
        if (pattern.StartsWith("segments", StringComparison.Ordinal))
            whole = await prepared.KilledWithSegments();
        var chance = new Random(Seed);
        var outcomes = new Dictionary<string, int>();
        var wrong = new List<string>();
        for (var i = 0; i < Cases; i++)
        {
            var folder = Directory.CreateTempSubdirectory("kv-damaged-").FullName;
            var files = new StoredFiles(folder);
            new StoredFiles(whole).CopyTo(folder);
            var found = files.Find(pattern);
            var file = found[chance.Next(found.Count)];
            var injury = Injury.Random(files, file, chance);
            injury.Inflict(files);
            var outcome = await DamagedNode.Outcome(folder, file);
            if (outcome.StartsWith("wrong", StringComparison.Ordinal))
                wrong.Add($"{injury}: {outcome}");
            outcome = Regex.Replace(outcome, "[0-9]+", "n");
            outcome = outcome[..Math.Min(outcome.Length, 60)];
            outcomes[outcome] = outcomes.GetValueOrDefault(outcome) + 1;
            Directory.Delete(folder, recursive: true);
        }

        foreach (var (outcome, count) in outcomes)
            output.WriteLine($"{count} x {outcome}");
        Assert.True(wrong.Count == 0, $"seed {Seed}: {wrong.Count} of {Cases}\n{string.Join('\n', wrong)}");
    }
}
