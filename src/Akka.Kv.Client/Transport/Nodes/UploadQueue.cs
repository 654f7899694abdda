namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>Uploads to one node: a lane with a place for each byte of an <see cref="UploadWindow"/>.</summary>
internal sealed class UploadQueue
{
    private readonly Lock _gate = new();
    private readonly UploadWindow _window;
    private long _movedAt;

    public UploadQueue(UploadWindow window, Clock clock)
    {
        _window = window;
        Lane = new(() =>
        {
            lock (_gate)
                return window.Limit(clock.Now);
        });
    }

    public Lane Lane { get; }

    /// <summary>When the node last served one of these uploads, or a call that one may have waited behind.</summary>
    public TimeSpan MovedAt
    {
        get => new(Volatile.Read(ref _movedAt));
        set => Volatile.Write(ref _movedAt, value.Ticks);
    }

    /// <summary>Records a served upload. Its places must still be held: leaving them lets the next ones in.</summary>
    public void Delivered(Places upload, TimeSpan sentAt)
    {
        lock (_gate)
            _window.Delivered(upload.Size, sentAt, upload.TakenAtEntry);
    }
}
