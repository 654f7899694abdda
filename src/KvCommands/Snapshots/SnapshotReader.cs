using System.Collections.Concurrent;
using System.IO.Compression;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary>Reads one snapshot. No line is read before the checksum of its part.</summary>
internal sealed class SnapshotReader(ISnapshotStore store, string id, SnapshotManifest manifest)
{
    public string Id => id;

    public SnapshotManifest Manifest => manifest;

    /// <summary>Tells the user what to do about bad parts.</summary>
    public Func<string> Remedy { get; init; } = () => "Use another snapshot, or another copy of this one.";

    /// <summary>Checks the parts that may hold the prefix, and names each one that is damaged.</summary>
    /// <returns>The number of entries under the prefix.</returns>
    /// <exception cref="InvalidDataException">At least one is damaged.</exception>
    public long Verify(string prefix, Progress progress) =>
        CheckParts(PartsFor(prefix), progress, part => Count(part, prefix));

    /// <summary>
    /// Like <see cref="Verify"/>, but parses a part only if the manifest cannot tell its count. The save has verified
    /// the lines that a checksum stands for.
    /// </summary>
    public long VerifyChecksums(string prefix, Progress progress) => CheckParts(PartsFor(prefix), progress, part =>
    {
        if (!part.HoldsOnly(prefix))
            return Count(part, prefix);
        Load(part);
        return part.Entries;
    });

    /// <summary>Checks the parts that may hold the keys.</summary>
    /// <returns>The keys that the snapshot lacks.</returns>
    /// <exception cref="InvalidDataException">At least one of these parts is damaged.</exception>
    public IReadOnlyList<string> FindMissing(KeySet keys, Progress progress)
    {
        var found = new ConcurrentQueue<string>();
        CheckParts(PartsFor(keys), progress, part =>
        {
            var held = Checked(part).Select(item => item.Key).Where(keys.Contains).ToList();
            held.ForEach(found.Enqueue);
            return held.Count;
        });
        return [.. keys.Sorted.Except(found, StringComparer.Ordinal)];
    }

    /// <exception cref="InvalidDataException">While it is read: a part is damaged.</exception>
    public IEnumerable<Item> Read(string prefix) =>
        PartsFor(prefix).SelectMany(Checked).Where(item => item.Key.StartsWith(prefix, StringComparison.Ordinal));

    /// <inheritdoc cref="Read(string)"/>
    public IEnumerable<Item> Read(KeySet keys) =>
        PartsFor(keys).SelectMany(Checked).Where(item => keys.Contains(item.Key));

    /// <summary>All entries. The next part is fetched while those of one part are being used.</summary>
    /// <inheritdoc cref="Read(string)"/>
    public IEnumerable<Item> ReadAhead() => Prefetched().SelectMany(next => Checked(next.Part, next.Content));

    private IEnumerable<(SnapshotPart Part, byte[] Content)> Prefetched()
    {
        var fetched = new Queue<(SnapshotPart, byte[])>();
        using var workers = new PartWorkers<(SnapshotPart, byte[])>(SnapshotPart.AtOnce, fetched.Enqueue);
        foreach (var part in manifest.Parts)
        {
            workers.Start(() => (part, LoadUnverified(part)));
            while (fetched.TryDequeue(out var next))
                yield return next;
        }

        workers.Finish();
        foreach (var last in fetched)
            yield return last;
    }

    /// <summary>No check has come before, so this failure has to name the remedy.</summary>
    private byte[] LoadUnverified(SnapshotPart part)
    {
        try
        {
            return Load(part);
        }
        catch (InvalidDataException e)
        {
            throw new InvalidDataException($"{e.Message} {Remedy()}", e);
        }
    }

    private List<SnapshotPart> PartsFor(KeySet keys) => [.. manifest.Parts.Where(keys.Overlaps)];

    private List<SnapshotPart> PartsFor(string prefix) => [.. manifest.Parts.Where(part => part.MayHold(prefix))];

    private long Count(SnapshotPart part, string prefix) =>
        Checked(part).LongCount(item => item.Key.StartsWith(prefix, StringComparison.Ordinal));

    /// <param name="check">Returns the part's number of wanted entries.</param>
    private long CheckParts(List<SnapshotPart> parts, Progress progress, Func<SnapshotPart, long> check)
    {
        var total = parts.Sum(part => part.Entries);
        var read = 0L;
        var matching = 0L;
        var damaged = 0;
        progress.Begin("Verifying");
        using var workers = new PartWorkers<CheckResult>(SnapshotPart.AtOnce, Take);
        foreach (var part in parts)
            workers.Start(() => TryCheck(part, check));
        workers.Finish();
        return damaged == 0 ? matching : throw new InvalidDataException(
            $"The snapshot {id} is damaged (bad parts: {damaged:N0} of {parts.Count:N0} checked). {Remedy()}");

        void Take(CheckResult result)
        {
            read += result.Entries;
            matching += result.Matching;
            progress.Show(read, (double)read / total);
            if (result.Fault is null)
                return;
            damaged++;
            progress.Note(result.Fault);
        }
    }

    private static CheckResult TryCheck(SnapshotPart part, Func<SnapshotPart, long> check)
    {
        try
        {
            return new(part.Entries, check(part), Fault: null);
        }
        catch (InvalidDataException e)
        {
            var keys = $"Its keys run from {Cells.Quote(part.FirstKey)} to {Cells.Quote(part.LastKey)}.";
            return new(part.Entries, Matching: 0, $"{e.Message} {keys}");
        }
    }

    private IEnumerable<Item> Checked(SnapshotPart part) => Checked(part, Load(part));

    private IEnumerable<Item> Checked(SnapshotPart part, byte[] content)
    {
        using var lines = new GZipStream(new MemoryStream(content), CompressionMode.Decompress);
        using var items = new PartLines(lines, manifest.LongestLine).Items().GetEnumerator();
        var count = 0L;
        var last = "";
        while (MoveNext(items, part))
        {
            var item = items.Current;
            if (item.Problem is not null)
                throw Damage(part, $"has a bad line. {item.Location}: {item.Problem}");
            if (++count > part.Entries)
                throw Damage(part, $"has more than the {Progress.Entries(part.Entries)} that the manifest counts.");
            if (count == 1 ? item.Key != part.FirstKey : !SnapshotPart.Precedes(last, item.Key))
                throw Damage(part, $"has the unexpected key {Cells.Quote(item.Key)} in line {item.Location.Line}.");
            last = item.Key;
            yield return item;
        }

        if (count < part.Entries)
            throw Damage(part, $"has only {count:N0} of {Progress.Entries(part.Entries)}.");
        if (last != part.LastKey)
            throw Damage(part, $"ends with the unexpected key {Cells.Quote(last)}.");
    }

    private byte[] Load(SnapshotPart part)
    {
        var content = store.Read(id, part.Name, part.Size);
        if (part.FaultOfSize(content?.Size) is { } fault)
            throw Damage(part, fault);
        return SnapshotPart.ChecksumOf(content!.Bytes) == part.Sha256
            ? content.Bytes
            : throw Damage(part, "is damaged: its SHA-256 differs from the manifest's.");
    }

    private bool MoveNext(IEnumerator<Item> items, SnapshotPart part)
    {
        try
        {
            return items.MoveNext();
        }
        catch (InvalidDataException e)
        {
            throw Damage(part, "is not text compressed with gzip.", e);
        }
    }

    private InvalidDataException Damage(SnapshotPart part, string fault, Exception? cause = null) =>
        new($"{store.PathOf(id, part.Name)} {fault}", cause);

    private sealed record CheckResult(long Entries, long Matching, string? Fault);
}
