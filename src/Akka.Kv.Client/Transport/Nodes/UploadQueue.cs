namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>The uploads to one node: a lane with a place for each byte of its <see cref="UploadWindow"/>.</summary>
internal sealed class UploadQueue
{
    private readonly Lock _gate = new();
    private readonly UploadWindow _window;
    private readonly Clock _clock;
    private (TimeSpan SentAt, TimeSpan ConfirmedAt) _latest;

    public UploadQueue(UploadWindow window, Clock clock)
    {
        _window = window;
        _clock = clock;
        Lane = new(() =>
        {
            lock (_gate)
                return window.Limit(clock.Now);
        });
    }

    public Lane Lane { get; }

    /// <summary>Records a served upload. Its places must still be held: leaving them lets the next ones in.</summary>
    public void Delivered(Places upload, TimeSpan sentAt)
    {
        lock (_gate)
        {
            _window.Delivered(upload.Size, sentAt, upload.TakenAtEntry);
            _latest = (sentAt, _clock.Now);
        }
    }

    /// <summary>When the node last confirmed an upload, if that was sent before a request; else zero.</summary>
    /// <param name="sentAt">When the request was sent.</param>
    public TimeSpan ConfirmedAheadOf(TimeSpan sentAt)
    {
        lock (_gate)
            return _latest.SentAt <= sentAt ? _latest.ConfirmedAt : TimeSpan.Zero;
    }
}
