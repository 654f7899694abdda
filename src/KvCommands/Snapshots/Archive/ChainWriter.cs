using System.Security.Cryptography;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>Appends changes to a snapshot's chain. After a failure it must not be used again.</summary>
/// <param name="writer">See <see cref="ChangeFile.Writer"/>.</param>
/// <param name="fileLength">The bytes of lines after which a file ends, though it has reached no point.</param>
internal sealed class ChainWriter(ISnapshotStore store, string id, string writer, int fileLength) : IDisposable
{
    private readonly PartBuffer _lines = new(capacity: 1 << 16);
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private KvVersion _highest;
    private DateTimeOffset? _lastPoint;
    private long _count;
    private long _length;
    private long _cuts;
    private long _storedSize;

    public string Id => id;

    /// <summary>This machine's.</summary>
    public required TimeProvider Clock { get; init; }

    /// <summary>The file that was stored last, or the one that this writer continues.</summary>
    public ChangeFile? Last { get; private set; }

    /// <inheritdoc cref="ChangeTrailer.Position"/>
    public string? Position { get; set; }

    /// <summary>Call it first, unless the chain is new.</summary>
    public void Continue(ChangeChain chain, ChangeFile last, ChangeTrailer trailer)
    {
        Last = last;
        Position = trailer.Position;
        _lastPoint = last.Point ?? chain.PointBefore(last)?.Point;
        _highest = KvVersion.Parse(trailer.HighestVersion);
        _storedSize = chain.PathTo(last).Sum(file => file.Size);
    }

    /// <summary>Returns the <see cref="Change.Point"/> for the corrections of a point that may follow.</summary>
    public string BeginPoint() => $"{writer}-{++_cuts}";

    public void Add(Change change)
    {
        var line = change.ToLine();
        Append(line);
        _hash.AppendData(line);
        _hash.AppendData("\n"u8);
        _count++;
        _length += line.Length + 1;
        if (change.Version > _highest)
            _highest = change.Version.Value;
        if (_length >= fileLength)
            EndFile();
    }

    public void EndFile() => Store(time: null, completeUntil: null, corrections: null);

    /// <param name="now">A ring time after the corrections were read.</param>
    /// <returns>The point's time. It is later than the last one's, even if ring time has stepped back.</returns>
    public DateTimeOffset EndPoint(string corrections, DateTimeOffset completeUntil, DateTimeOffset now)
    {
        var time = new[] { now, completeUntil, _lastPoint ?? now }.Max().AddMilliseconds(1);
        Store(time, completeUntil, corrections);
        _lastPoint = time;
        return time;
    }

    public void Dispose()
    {
        _lines.Dispose();
        _hash.Dispose();
    }

    private void Append(byte[] line)
    {
        _lines.Write(line);
        _lines.Write("\n"u8);
    }

    private void Store(DateTimeOffset? time, DateTimeOffset? completeUntil, string? corrections)
    {
        var file = new ChangeFile((Last?.Number ?? 0) + 1, Last?.Writer ?? ChangeFile.NoWriter, writer, time);
        var trailer = new ChangeTrailer
        {
            File = $"{id}/{file.Name}",
            Lines = _count,
            Sha256 = Convert.ToHexStringLower(_hash.GetHashAndReset()),
            SizeBefore = _storedSize,
            Position = Position,
            HighestVersion = _highest.ToString(),
            Time = time,
            CompleteUntil = completeUntil,
            StoredAt = Clock.GetUtcNow(),
            Corrections = corrections,
        };
        Append(trailer.ToLine());
        var content = _lines.Pack();
        store.Write(SnapshotNames.ChangesOf(id), file.Name, content);
        _storedSize += content.Count;
        (Last, _count, _length) = (file, 0, 0);
    }
}
