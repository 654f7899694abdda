namespace KvTesting.Releases;

/// <summary>What was written to the rings whose folders, backups and snapshots are in tests/Released.</summary>
public static class ReleasedRing
{
    /// <param name="letters">Each begins the keys of one round of writes.</param>
    /// <returns>The values that are neither deleted nor expired, in key order.</returns>
    public static List<(string Key, string Value)> EntriesOf(string commit, string letters) =>
    [
        .. letters.SelectMany(letter => RoundOf(commit).Select(entry => (Key: letter + entry.Key, entry.Value)))
            .OrderBy(entry => entry.Key, StringComparer.Ordinal),
    ];

    /// <summary>
    /// The values of a ring that was founded from the commit's snapshot. Afterwards, the numbered keys that end in 2
    /// were overwritten, and those that end in 3 were deleted.
    /// </summary>
    public static List<(string Key, string Value)> EntriesOfFounded(string commit)
    {
        var entries = EntriesOf(commit, "a").ToDictionary();
        for (var tens = 0; tens < 300; tens += 10)
        {
            entries[$"a{tens + 2}"] = $"later-{tens + 2}";
            entries.Remove($"a{tens + 3}");
        }

        return [.. entries.Select(entry => (entry.Key, entry.Value)).OrderBy(one => one.Key, StringComparer.Ordinal)];
    }

    private static IEnumerable<(string Key, string Value)> RoundOf(string commit) => commit switch
    {
        "f1ccff8" =>
        [
            .. Enumerable.Range(0, 300).Where(i => i % 10 != 0)
                .Select(i => ($"{i}", i % 10 == 1 ? $"again-{i}" : $"value-{i}")),
            ("long", new string('x', 20_000)), ("empty", ""), ("ttl-far", "far"), ("ключ +%", "unicode"),
        ],
        "7476095" => [.. RoundOf("f1ccff8"), .. Enumerable.Range(0, 20).Select(i => ($"cas{i}", "second"))],
        "378cccb" =>
        [
            .. RoundOf("7476095"), ("counter", "15"),
            .. "01234".Select(digit => ($"blob{digit}", new string(digit, 100_000))),
        ],
        "1a02457" or "ffebee5" or "9cb0725" or "b0f8ac7" or "f22d68b" or "ac782fd" =>
            [.. RoundOf("378cccb"), ("txn0", "one"), ("txn1", "two")],
        _ => throw new ArgumentException($"{commit} has left no ring", nameof(commit)),
    };
}
