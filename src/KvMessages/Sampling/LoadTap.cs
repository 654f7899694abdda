namespace KvMessages.Sampling;

/// <summary>Passes a node's client requests to the samples that are being taken. Thread-safe.</summary>
internal sealed class LoadTap
{
    public const int MaxSamples = 8;

    /// <summary>A sample's rows for keys, and as many for clients: about 2 MiB with the longest keys.</summary>
    public const int Rows = 1024;

    private readonly Lock _lock = new();

    /// <summary>Null while there is none. Changed only under the lock, as are the samples.</summary>
    private volatile Sample[]? _samples;

    /// <summary>Ask before working out what to <see cref="Add"/>: this is all that an ordinary request pays.</summary>
    public bool IsOpen => _samples is not null;

    /// <summary>Null until the node's listener has started.</summary>
    public IOpenWatches? Watches { get; set; }

    /// <summary>Begins a sample, which must be closed.</summary>
    /// <param name="duration">Later requests do not count, so rates stay true if a busy node closes it late.</param>
    /// <returns>Null if <see cref="MaxSamples"/> are being taken.</returns>
    public Sample? Open(TimeSpan duration, TimeProvider time)
    {
        lock (_lock)
        {
            var others = _samples ?? Array.Empty<Sample>();
            if (others.Length == MaxSamples)
                return null;
            var sample = new Sample(duration, time);
            _samples = others.Append(sample).ToArray();
            return sample;
        }
    }

    /// <param name="keys">Null for a request that names no valid key.</param>
    public void Add(LoadName client, LoadName? keys, LoadCounts counts)
    {
        lock (_lock)
        {
            foreach (var sample in _samples ?? Array.Empty<Sample>())
                sample.Add(client, keys, counts);
        }
    }

    /// <summary>May be repeated.</summary>
    public LoadSample Close(Sample sample)
    {
        lock (_lock)
            _samples = _samples?.Where(other => other != sample).ToArray() is { Length: > 0 } others ? others : null;
        return sample.Result() with { Watches = Watches?.ByClient() ?? Ranking.Empty };
    }

    /// <summary>For the tap's use only.</summary>
    internal sealed class Sample(TimeSpan duration, TimeProvider time)
    {
        private readonly long _began = time.GetTimestamp();
        private readonly SpaceSaving _keys = new(Rows);
        private readonly SpaceSaving _clients = new(Rows);
        private LoadCounts _total;

        public void Add(LoadName client, LoadName? keys, LoadCounts counts)
        {
            if (time.GetElapsedTime(_began) >= duration)
                return;
            _total = _total.Plus(counts);
            _clients.Add(client, counts);
            if (keys is { } name)
                _keys.Add(name, counts);
        }

        public LoadSample Result() => new(_total, _keys.ToRanking(), _clients.ToRanking());
    }
}
