using Akka.Event;
using KvNode.Storage.Stores;

namespace KvNode.Storage.Scrub;

/// <summary>
/// The key after which the first scrub after a start begins. That scrub goes round the whole table, so any key will
/// do, and a failure here costs only the progress.
/// </summary>
/// <param name="store">Null = nothing is kept.</param>
internal sealed class ScrubBookmark(ITextStore? store, TimeProvider time, ILoggingAdapter log)
{
    /// <summary>The pauses between saves double, so even a node that is killed soon keeps half its progress.</summary>
    private readonly Backoff _pauses = new(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));

    private long _savedAt = time.GetTimestamp();
    private TimeSpan? _pause;

    /// <returns>Null if there is none, or it cannot be read.</returns>
    public Key? Load()
    {
        try
        {
            return store?.Load() is { } text ? Key.FromUtf8(Convert.FromHexString(text.Trim())) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException
            or FormatException or ArgumentException)
        {
            log.Warning(StorageEvents.ScrubPositionLost, e.Message);
            return null;
        }
    }

    /// <summary>Saves the position if the last save is long enough ago.</summary>
    public void MoveTo(Key position)
    {
        if (time.GetElapsedTime(_savedAt) < (_pause ??= _pauses.Next()))
            return;
        _savedAt = time.GetTimestamp();
        _pause = null;
        try
        {
            store?.Save($"{Convert.ToHexStringLower(position.Utf8.Span)}\n");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            log.Warning(StorageEvents.ScrubPositionLost, e.Message);
        }
    }
}
