namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// The running attempts of a client, in the order of sending. Each may have to wait for the uploads ahead of it.
/// </summary>
internal sealed class Link
{
    private readonly Lock _gate = new();
    private readonly LinkedList<Place> _places = new();
    private long _confirmedAt;

    /// <summary>The last confirmation of any upload.</summary>
    public TimeSpan ConfirmedAt => new(Volatile.Read(ref _confirmedAt));

    /// <param name="upload">What the attempt holds of its node's upload window.</param>
    public Place Enter(Places upload, TimeSpan now) => new(this, upload, now);

    /// <summary>An attempt's place on the link, until it is disposed of.</summary>
    internal sealed class Place : IDisposable
    {
        private readonly Link _link;
        private readonly Places _upload;
        private readonly TimeSpan _sentAt;
        private readonly LinkedListNode<Place> _entry;

        /// <summary>The last confirmation of an upload between the previous place and this one.</summary>
        private TimeSpan _confirmedAt;

        public Place(Link link, Places upload, TimeSpan sentAt)
        {
            _link = link;
            _upload = upload;
            _sentAt = sentAt;
            lock (link._gate)
                _entry = link._places.AddLast(this);
        }

        /// <summary>The time from the sending to the last confirmation of an upload ahead; zero without one.</summary>
        public TimeSpan Waited()
        {
            var latest = _sentAt;
            lock (_link._gate)
            {
                // Answers come nearly in order, so the search ends within a few places.
                for (var one = _entry; one is not null && latest < _link.ConfirmedAt; one = one.Previous)
                    latest = TimeSpan.Max(latest, one.Value._confirmedAt);
            }

            return latest - _sentAt;
        }

        /// <summary>
        /// The attempt is an upload, and its node has served it. So the link is not what delays earlier uploads to that
        /// node, unless they are larger, and they leave the window.
        /// </summary>
        public void Confirmed(TimeSpan now)
        {
            lock (_link._gate)
            {
                Volatile.Write(ref _link._confirmedAt, TimeSpan.Max(_link.ConfirmedAt, now).Ticks);
                PassOn(now);
                // A small body is overtaken whenever a full link drops one of its packets.
                if (_upload.Size <= UploadWindow.SmallBody)
                    return;
                for (var one = _entry.Previous; one is not null; one = one.Previous)
                {
                    var earlier = one.Value._upload;
                    if (earlier.Lane == _upload.Lane && earlier.Size <= _upload.Size)
                        earlier.Dispose();
                }
            }
        }

        public void Dispose()
        {
            lock (_link._gate)
            {
                PassOn(_confirmedAt);
                _link._places.Remove(_entry);
            }
        }

        private void PassOn(TimeSpan confirmedAt)
        {
            if (_entry.Next?.Value is { } next)
                next._confirmedAt = TimeSpan.Max(next._confirmedAt, confirmedAt);
        }
    }
}
