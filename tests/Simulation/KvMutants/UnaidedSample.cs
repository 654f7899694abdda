using System.Security.Cryptography;
using System.Text;

namespace KvMutants;

/// <summary>The bugs that the default mix ought to find: those that break a guarantee, in code that it runs.</summary>
internal static class UnaidedSample
{
    private const string Postgres = "src/KvNode/Storage/Postgres/";

    /// <summary>The bugs that are left out, besides those in PostgreSQL's folder.</summary>
    public static IReadOnlyList<string> Exempt { get; } =
    [
        // It needs PostgreSQL.
        "migration-trims-unchecked",

        // They cost only speed or fairness.
        "slow-target-chosen", "young-is-spared", "room-for-each-rank", "timeout-vetoes-nothing",
        "window-ignores-latency", "clients-share-one-flow", "ballot-used-once", "release-closes-promises",
        "early-prepare-lapses", "released-on-exit", "slot-never-pauses", "answers-precede-promises",
        "cleanup-takes-ballot", "cleanup-outlives-ballot", "early-failure-is-forgotten", "known-view-goes-first",
        "keys-prepared-last", "only-small-values-early",
    ];

    /// <summary>Ordered by a hash of the name, so a sample hardly changes when the table grows.</summary>
    public static IEnumerable<Mutant> Shuffled => Mutants.All
        .Where(mutant => !Exempt.Contains(mutant.Name))
        .Where(mutant => !mutant.Edits.Any(edit => edit.File.StartsWith(Postgres, StringComparison.Ordinal)))
        .OrderBy(HashOf, StringComparer.Ordinal);

    private static string HashOf(Mutant mutant) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(mutant.Name)));
}
