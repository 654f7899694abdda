using System.Globalization;
using KvSimulation.Storage;

namespace KvSimulation.Plans;

/// <summary>Draws a run whose members change, and in which repairs and the end of tombstones take seconds.</summary>
internal static class MemberProfile
{
    /// <summary>Given and default quorums mix only where they mean the same replicas.</summary>
    private static readonly MemberOptions[] Quorums =
    [
        new(DefaultFrom: 3, From: 3, DefaultShare: 1, Fewest: 1),
        new(DefaultFrom: 3, From: 3, DefaultShare: 0.5, Fewest: 3),
        new(DefaultFrom: 3, From: 3, DefaultShare: 0, Fewest: 3),
        new(DefaultFrom: 3, From: 2, DefaultShare: 0, Fewest: 2),
        new(DefaultFrom: 2, From: 2, DefaultShare: 0.8, Fewest: 1),
        new(DefaultFrom: null, From: 3, DefaultShare: 1, Fewest: 1),
        new(DefaultFrom: null, From: 3, DefaultShare: 1, Fewest: 3),
        new(DefaultFrom: null, From: 3, DefaultShare: 0, Fewest: 3),
    ];

    /// <param name="nodes">The first members; null = drawn.</param>
    /// <param name="watches">True = only quorums that watches and transactions can join are drawn.</param>
    /// <param name="copies">Of each key, 2 or 3; null = drawn.</param>
    public static RunOptions Of(ulong seed, int? nodes = null, bool watches = false, int? copies = null)
    {
        var (chance, plain) = (new SimulationRandom(seed, "members"), Profile.Of(seed));
        var members = Draw(Array.FindAll(Quorums, quorums => (nodes is null || quorums.Fewest <= nodes)
            && (copies is null || quorums.DefaultFrom == copies) && (!watches || quorums.DefaultShare > 0)));
        var longestSync = chance.Chance(0.3) ? "60ms" : "2ms";
        return plain with
        {
            Members = members,
            Length = TimeSpan.FromSeconds(12),
            FaultInterval = TimeSpan.FromSeconds(2),
            Nodes = nodes ?? (members.Fewest == 1 ? Draw(1, 1, 3) : Draw(3, 3, 3, 5)),
            ColdKeys = 16,
            LongGrace = new SimulationRandom(seed, "grace").Chance(0.5),
            Settings =
            [
                .. plain.Settings,
                $"kv.replication.default-from = {members.DefaultFrom?.ToString(CultureInfo.InvariantCulture) ?? "all"}",
                $"kv.repair.interval = {Draw("900ms", "900ms", "1900ms", "4s")}",
                $"kv.repair.timeout = {Draw("500ms", "2s")}",
                $"kv.repair.batch = {Draw("1", "128", "auto", "auto")}",
                $"kv.tombstones.gc-grace = {Draw("1s", "1s", "2s")}",
                // So that a move of a few keys lasts long enough to meet requests and faults.
                $"kv.repair.move-rate = {Draw("2KiB", "8KiB", "32MiB")}",
                $"kv.repair.look-interval = {Draw("150ms", "300ms")}",
                $"{SimulatedStorage.LongestSyncKey} = {longestSync}",
                // Tombstones from a clock that was ahead stay until their time has come, and the run waits for that.
                "kv.clock.max-drift = 2s",
                "kv.clock.ceiling-window = 600ms",
                // Probes and the cluster's gossip would be much of the work.
                "kv.peers.probe-interval = 400ms",
                $"kv.cluster.enabled = {(chance.Chance(0.05) ? "on" : "off")}",
                // A start waits this long for a refill, which would hide what a node does during one.
                $"kv.hints.catch-up-timeout = {Draw("100ms", "5s")}",
            ],
        };

        T Draw<T>(params T[] choices) => choices[chance.Next(choices.Length)];
    }
}
