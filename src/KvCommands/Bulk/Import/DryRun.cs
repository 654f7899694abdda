using System.Buffers.Binary;
using System.Security.Cryptography;

namespace KvCommands.Bulk.Import;

/// <summary>Takes the place of <see cref="ImportBatch.WriteAsync"/>, and lists what that would do.</summary>
/// <param name="print">Gets the lines of one batch.</param>
internal sealed class DryRun(
    KvClient client, ImportSettings settings, Action<IEnumerable<string>> print, TimeProvider time)
{
    /// <summary>Hashes of the keys that earlier lines would create, so a long key costs no more memory.</summary>
    private readonly HashSet<UInt128> _created = [];

    /// <summary>Call it for one batch at a time, in the order of the input.</summary>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public async Task ListAsync(ImportBatch batch)
    {
        var now = time.GetUtcNow();
        var keys = batch.Entries.Where(item => !item.IsExpiredAt(now)).Select(item => item.Key);
        var present = new Dictionary<string, Difference?>(StringComparer.Ordinal);
        var compared = settings.Compares ? batch.Entries.ToDictionary(item => item.Key, StringComparer.Ordinal) : null;
        await foreach (var entry in CurrentValues.ReadAsync(client, keys.Distinct(StringComparer.Ordinal)))
            present[entry.Key] = compared is null ? null : Differences.Between(compared[entry.Key], entry);

        var lines = new List<string>();
        var lastWritten = new Dictionary<string, Item>(StringComparer.Ordinal);
        foreach (var item in batch.Entries)
        {
            var effect = EffectOf(item, present.TryGetValue(item.Key, out var difference), difference, now);
            Count(effect, batch.Tally);
            lines.Add(LineOf(effect, Escaping.Field(item.Key)) + FieldOf(difference));
            if (effect is Effect.Create or Effect.Overwrite)
                lastWritten[item.Key] = item;
        }

        foreach (var loss in lastWritten.Values.Select(item => item.Loss).OfType<string>())
            batch.Tally.Lose(loss);
        print(lines);
    }

    private Effect EffectOf(Item item, bool isInRing, Difference? difference, DateTimeOffset now)
    {
        if (item.IsExpiredAt(now))
            return Effect.SkipExpired;
        if (!isInRing && (settings.HasUniqueKeys || _created.Add(HashOf(item.Key))))
            return Effect.Create;
        if (settings.KeepsValues)
            return Effect.SkipPresent;
        return difference == Difference.None ? Effect.SkipUnchanged : Effect.Overwrite;
    }

    private static UInt128 HashOf(string key) =>
        BinaryPrimitives.ReadUInt128LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(key)));

    private static void Count(Effect effect, Tally tally)
    {
        tally.Written += effect is Effect.Create or Effect.Overwrite ? 1 : 0;
        tally.Created += effect is Effect.Create ? 1 : 0;
        tally.Kept += effect is Effect.SkipPresent ? 1 : 0;
        tally.Unchanged += effect is Effect.SkipUnchanged ? 1 : 0;
        tally.Expired += effect is Effect.SkipExpired ? 1 : 0;
    }

    private static string LineOf(Effect effect, string key) => effect switch
    {
        Effect.Create => $"create\t{key}",
        Effect.Overwrite => $"overwrite\t{key}",
        Effect.SkipPresent => $"skip\t{key}\talready present",
        Effect.SkipUnchanged => $"skip\t{key}\tunchanged",
        _ => $"skip\t{key}\texpired",
    };

    private static string FieldOf(Difference? difference) => difference switch
    {
        Difference.Value => "\tvalue differs",
        Difference.Expiry => "\texpiry differs",
        _ => "",
    };

    private enum Effect
    {
        Create,
        Overwrite,
        SkipPresent,
        SkipUnchanged,
        SkipExpired,
    }
}
