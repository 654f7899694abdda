namespace Akka.Kv.Client.Transport.Calls;

/// <summary>Lets the calls of a bulk command exceed their timeout while nodes answer that they are busy.</summary>
/// <param name="limit">For one request. Some refusals never end, such as that of a full disk.</param>
/// <param name="note">Tells the user of the delay, on any thread.</param>
internal sealed class BusyWait(TimeSpan limit, Action<string> note)
{
    private static readonly TimeSpan NoteAfter = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan NoteInterval = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private TimeSpan _nextNoteAt;

    /// <param name="since">When the request was first refused.</param>
    /// <returns>How much longer the request may be repeated.</returns>
    public TimeSpan Refused(Failure failure, TimeSpan since, TimeSpan now)
    {
        var left = since + limit - now;
        lock (_gate)
        {
            if (now - since < NoteAfter || now < _nextNoteAt || left <= TimeSpan.Zero)
                return left;
            _nextNoteAt = now + NoteInterval;
        }

        note($"{failure.Text} Trying again for up to {left.TotalSeconds:0} s.");
        return left;
    }
}
