using System.Globalization;

namespace KvNode.Hints;

/// <summary>
/// The hints for one peer: segments of records, appended at the end, read and delivered from the beginning. A segment
/// is deleted when all of it is delivered or too old. Each process appends to segments of its own, so nothing is ever
/// written after a torn record. If the position is lost, hints are delivered twice, which is harmless.
/// </summary>
internal sealed class HintLog : IDisposable
{
    private const string Suffix = ".hints";
    private const char PrefixEnd = '~';

    /// <summary>A longer batch is written in parts.</summary>
    private const int MaxWrite = 1024 * 1024;

    private readonly IHintFolder _folder;
    private readonly string _prefix;
    private readonly HintLogLimits _limits;
    private readonly HintPosition _position;
    private readonly List<HintSegment> _segments = [];

    /// <summary>The last of the segments, if this process appends to it.</summary>
    private HintSegment? _active;

    /// <summary>The offset up to which the first segment is delivered.</summary>
    private long _offset;

    private int _nextNumber;
    private bool _isUnsynced;

    private HintLog(IHintFolder folder, string peer, HintLogLimits limits)
    {
        _folder = folder;
        _limits = limits;
        _prefix = PrefixOf(peer, folder);
        _position = new HintPosition(folder, _prefix + "position");
    }

    /// <summary>Hints that are not delivered.</summary>
    public int Count => _segments.Sum(segment => segment.Count);

    /// <summary>Hints found unreadable since the log was opened.</summary>
    public int Lost { get; private set; }

    /// <summary>The size of the undelivered hints.</summary>
    public long Bytes => _segments.Sum(segment => segment.Length) - _offset;

    /// <summary>A lower bound on the hints' times, in milliseconds since the Unix epoch; null if empty.</summary>
    public long? OldestAt => Count > 0 ? _segments.Min(segment => segment.OldestAt) : null;

    /// <summary>Reads what earlier processes have left.</summary>
    /// <param name="folder">Shared with the logs of other peers.</param>
    /// <param name="peer">The peer's address.</param>
    /// <param name="limits">How large the log may grow.</param>
    /// <param name="warn">Is told what was cut off.</param>
    /// <param name="found">Is told of each hint.</param>
    /// <exception cref="IOException">The disk fails.</exception>
    public static HintLog Open(
        IHintFolder folder, string peer, HintLogLimits limits, Action<string> warn, Action<Hint>? found = null)
    {
        var log = new HintLog(folder, peer, limits);
        var (first, offset) = log._position.Load();
        // Never reuse a segment number that the saved position covers.
        log._nextNumber = first + 1;
        foreach (var number in log.Numbers())
        {
            log._nextNumber = Math.Max(log._nextNumber, number + 1);
            log.Adopt(log.Segment(number), number < first, number == first ? offset : 0, warn, found ?? (_ => { }));
        }

        return log;
    }

    /// <summary>The peers for which there are logs.</summary>
    /// <exception cref="IOException">The disk fails.</exception>
    public static IReadOnlyList<string> PeersIn(IHintFolder folder) =>
    [
        .. folder.Names().Select(PeerOf).OfType<string>().Distinct().Order(StringComparer.Ordinal),
    ];

    public bool HasRoomFor(int bytes) => Bytes + bytes <= _limits.MaxSize;

    /// <exception cref="IOException">Not all hints were appended; <see cref="Count"/> tells how many were.</exception>
    public void Append(params ReadOnlySpan<Hint> hints)
    {
        while (hints.Length > 0)
        {
            var first = HintCodec.SizeOf(hints[0].Entry);
            if (_active is not null && _active.Length + first > _limits.SegmentSize)
                Seal();
            _active ??= Begin();
            var some = hints[..Fitting(hints, first, Math.Min(MaxWrite, _limits.SegmentSize - _active.Length))];
            // A failed write may leave partial records; the next append overwrites them.
            _active.Append(some);
            _isUnsynced = true;
            hints = hints[some.Length..];
        }
    }

    /// <summary>The first hints that are not delivered. They stay until <see cref="Advance"/>.</summary>
    /// <param name="maxCount">The most hints in the page.</param>
    /// <param name="maxBytes">The page ends once it has this many bytes and at least one hint.</param>
    /// <param name="warn">Is told of damage.</param>
    /// <param name="leaveOut">Returns why a hint is skipped, or null to deliver it.</param>
    /// <exception cref="IOException">The disk fails.</exception>
    public HintPage Read(
        int maxCount, long maxBytes, Action<string> warn, Func<Hint, HintOutcome?>? leaveOut = null)
    {
        while (_segments.Count > 0)
        {
            var page = Read(_segments[0], maxCount, maxBytes, warn, leaveOut ?? (_ => null));
            if (!page.IsEmpty)
                return page;
            RemoveFirst();
        }

        return HintPage.Empty;
    }

    /// <summary>Moves past a page that is delivered or obsolete. False when the log is past it already.</summary>
    /// <exception cref="IOException">The disk fails; the log has still moved past the page.</exception>
    public bool Advance(HintPage page)
    {
        if (_segments.Count == 0 || _segments[0].Number != page.Segment || page.End <= _offset)
            return false;
        _offset = page.End;
        _segments[0].Delivered(page.Hints.Count + page.LeftOut.Count);
        if (_offset >= _segments[0].Length)
            RemoveFirst();
        return true;
    }

    /// <summary>Drops leading segments whose hints are all older than this time.</summary>
    /// <returns>How many hints were dropped.</returns>
    public int DropOlderThan(long time)
    {
        var dropped = 0;
        while (_segments.Count > 0 && _segments[0].NewestAt < time)
        {
            dropped += _segments[0].Count;
            RemoveFirst();
        }

        return dropped;
    }

    /// <summary>Saves the delivery position and syncs the appended hints to disk.</summary>
    /// <exception cref="IOException">The disk fails; the hints may or may not be on it.</exception>
    public void Sync()
    {
        if (_segments.Count > 0)
            _position.Save(_segments[0].Number, _offset);
        if (!_isUnsynced)
            return;
        _isUnsynced = false;
        _active?.Sync();
    }

    public void Dispose() => _segments.ForEach(segment => segment.Dispose());

    /// <summary>The prefix of a peer's file names, unique to that peer.</summary>
    /// <remarks>An earlier release wrote addresses as they were typed; existing files keep that prefix.</remarks>
    private static string PrefixOf(string peer, IHintFolder folder) =>
        folder.Names().FirstOrDefault(name => PeerOf(name) == peer) is { } file
            ? file[..(file.IndexOf(PrefixEnd) + 1)]
            : Uri.EscapeDataString(peer) + PrefixEnd;

    /// <returns>Null when the file does not belong to a log.</returns>
    private static string? PeerOf(string file) =>
        file.IndexOf(PrefixEnd) is var end and >= 0
            ? NodeAddress.Canonical(Uri.UnescapeDataString(file[..end]))
            : null;

    /// <summary>How many hints fit into one write; at least one.</summary>
    /// <param name="size">The size of the first hint, in bytes.</param>
    private static int Fitting(ReadOnlySpan<Hint> hints, long size, long room)
    {
        var count = 1;
        while (count < hints.Length && (size += HintCodec.SizeOf(hints[count].Entry)) <= room)
            count++;
        return count;
    }

    private void Adopt(HintSegment segment, bool isDelivered, long offset, Action<string> warn, Action<Hint> found)
    {
        if (!isDelivered && segment.Scan(offset, found) is var lost and > 0)
            warn($"skipped {lost} bytes at the end of {NameOf(segment.Number)} (incomplete or damaged)");
        segment.Dispose();
        if (segment.Count == 0)
        {
            segment.Delete();
            return;
        }

        if (_segments.Count == 0)
            _offset = offset;
        _segments.Add(segment);
    }

    private HintPage Read(
        HintSegment segment, int maxCount, long maxBytes, Action<string> warn, Func<Hint, HintOutcome?> leaveOut)
    {
        var hints = new List<Hint>();
        var leftOut = new List<HintOutcome>();
        var end = _offset;
        while (hints.Count < maxCount && leftOut.Count < _limits.MaxLeftOut && end < segment.Length
            && (hints.Count == 0 || maxBytes > 0))
        {
            if (segment.Read(end) is not { } hint)
            {
                var lost = segment.Count - hints.Count - leftOut.Count;
                Lost += lost;
                warn($"{NameOf(segment.Number)} is damaged at byte {end}: {lost} hints are lost");
                break;
            }

            var size = HintCodec.SizeOf(hint.Entry);
            end += size;
            if (leaveOut(hint) is { } outcome)
                leftOut.Add(outcome);
            else
            {
                hints.Add(hint);
                maxBytes -= size;
            }
        }

        return new HintPage(hints, segment.Number, end) { LeftOut = leftOut };
    }

    private void Seal()
    {
        _active!.Sync();
        _active.Dispose();
        _active = null;
    }

    private HintSegment Begin()
    {
        var segment = Segment(_nextNumber++);
        _segments.Add(segment);
        return segment;
    }

    private void RemoveFirst()
    {
        var first = _segments[0];
        _segments.RemoveAt(0);
        _offset = 0;
        if (first == _active)
            _active = null;
        first.Delete();
    }

    private IEnumerable<int> Numbers() => _folder.Names()
        .Where(name => name.StartsWith(_prefix, StringComparison.Ordinal))
        .Select(name => name[_prefix.Length..])
        .Where(rest => rest.EndsWith(Suffix, StringComparison.Ordinal))
        .Select(rest => rest[..^Suffix.Length])
        .Where(digits => digits.All(char.IsAsciiDigit))
        .Select(digits => int.Parse(digits, CultureInfo.InvariantCulture))
        .Order();

    private HintSegment Segment(int number) => new(_folder, NameOf(number), number);

    private string NameOf(int number) => string.Create(CultureInfo.InvariantCulture, $"{_prefix}{number:D8}{Suffix}");
}

/// <param name="MaxSize">The most bytes in the log of one peer.</param>
/// <param name="SegmentSize">The most bytes in a segment, unless it holds a single larger hint.</param>
internal sealed record HintLogLimits(long MaxSize, long SegmentSize)
{
    /// <inheritdoc cref="NodeLimits.HintedKeys"/>
    public int MaxKeys { get; init; } = NodeLimits.Default.HintedKeys;

    /// <inheritdoc cref="NodeLimits.SkippedHints"/>
    public int MaxLeftOut { get; init; } = NodeLimits.Default.SkippedHints;
}
