namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// The running attempts of a client, in the order of sending. Each may have to wait for the uploads ahead of it.
/// </summary>
internal sealed class Link
{
    private readonly Lock _gate = new();

    /// <summary>For each attempt, the last confirmation of an upload between the previous attempt and it.</summary>
    private readonly LinkedList<TimeSpan> _places = new();
    private long _confirmedAt;

    /// <summary>The last confirmation of any upload.</summary>
    public TimeSpan ConfirmedAt => new(Volatile.Read(ref _confirmedAt));

    public Place Enter(TimeSpan now)
    {
        lock (_gate)
            return new(this, _places.AddLast(TimeSpan.Zero), now);
    }

    /// <summary>An attempt's place on the link, until it is disposed of.</summary>
    internal sealed class Place(Link link, LinkedListNode<TimeSpan> entry, TimeSpan sentAt) : IDisposable
    {
        /// <summary>The time from the sending to the last confirmation of an upload ahead; zero without one.</summary>
        public TimeSpan Waited()
        {
            var latest = sentAt;
            lock (link._gate)
            {
                // Answers come nearly in order, so the search ends within a few places.
                for (var one = entry; one is not null && latest < link.ConfirmedAt; one = one.Previous)
                    latest = Later(latest, one.Value);
            }

            return latest - sentAt;
        }

        /// <summary>The attempt is an upload, and a node has served it.</summary>
        public void Confirmed(TimeSpan now)
        {
            lock (link._gate)
            {
                Volatile.Write(ref link._confirmedAt, Later(link.ConfirmedAt, now).Ticks);
                PassOn(now);
            }
        }

        public void Dispose()
        {
            lock (link._gate)
            {
                PassOn(entry.Value);
                link._places.Remove(entry);
            }
        }

        private static TimeSpan Later(TimeSpan a, TimeSpan b) => a > b ? a : b;

        private void PassOn(TimeSpan confirmedAt)
        {
            if (entry.Next is { } next)
                next.Value = Later(next.Value, confirmedAt);
        }
    }
}
