namespace Akka.Kv.Client.Transport;

/// <summary>
/// Lets a client's calls for one key take turns, in order of arrival. Racing, n of them need about n² requests. A key
/// has a queue only while calls are in it. A turn grants nothing: the ring still judges each write.
/// </summary>
/// <param name="call">What the calls are, for the error.</param>
/// <param name="timeout">That of a call.</param>
internal sealed class KeyQueues(string call, Clock clock, TimeSpan timeout)
{
    private readonly Dictionary<string, Line> _lines = new(StringComparer.Ordinal);
    private readonly string _call = call;
    private readonly Clock _clock = clock;
    private readonly TimeSpan _timeout = timeout;
    private readonly Lock _gate = new();

    public bool Has(string key)
    {
        lock (_gate)
            return _lines.ContainsKey(key);
    }

    public Place Join(string key) => new(this, key);

    /// <summary>A call's place in a queue. Disposing of it passes the turn on, and may be repeated.</summary>
    public sealed class Place : IDisposable
    {
        /// <summary>Ends with null when the turn has come, or with the error of an earlier call.</summary>
        private readonly TaskCompletionSource<KvException?> _turn =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        private readonly KeyQueues _queues;
        private readonly string _key;
        private readonly Line _line;
        private readonly LinkedListNode<Place> _node;
        private readonly TimeSpan _joinedAt;
        private bool _isOutOfOrder;

        public Place(KeyQueues queues, string key)
        {
            _queues = queues;
            _key = key;
            _joinedAt = queues._clock.Now;
            lock (queues._gate)
            {
                _line = queues._lines[key] = queues._lines.GetValueOrDefault(key) ?? new();
                _node = _line.Places.AddLast(this);
                _line.Places.First!.Value._turn.TrySetResult(null);
            }
        }

        /// <summary>Whether the ring has answered a call of this queue. Only for the call whose turn it is.</summary>
        public bool HasReachedRing { get => _line.HasReachedRing; set => _line.HasReachedRing = value; }

        /// <exception cref="KvUnavailableException">An earlier call has used <see cref="FailOthers"/>.</exception>
        public async Task WaitAsync(CancellationToken cancellationToken)
        {
            if (await _turn.Task.WaitAsync(cancellationToken).ConfigureAwait(false) is not { } earlier)
                return;
            throw new KvUnavailableException($"An earlier {_queues._call} failed. {earlier.Message}", earlier);
        }

        public void NoteSuccess()
        {
            lock (_queues._gate)
                _line.AdvancedAt = _queues._clock.Now;
        }

        /// <summary>The time until another call last succeeded. A queue that advances is long, but not stuck.</summary>
        public TimeSpan FruitfulWait()
        {
            lock (_queues._gate)
                return _line.AdvancedAt > _joinedAt ? _line.AdvancedAt - _joinedAt : TimeSpan.Zero;
        }

        /// <summary>The queue's last one, if it was asked for after this call joined: as good as a read.</summary>
        public Sighting? LastSighting()
        {
            lock (_queues._gate)
                return _line.Sighting?.AskedAt > _joinedAt ? _line.Sighting.Copy() : null;
        }

        public void Share(Sighting? sighting)
        {
            var copy = sighting?.Copy();
            lock (_queues._gate)
                _line.Sighting = copy;
        }

        /// <summary>Only for the call whose turn it is.</summary>
        /// <returns>The standing that an earlier call has left behind, or else its own, now the queue's.</returns>
        public T Inherit<T>(T own) where T : class
        {
            lock (_queues._gate)
                return (T)(_line.Standing ??= own);
        }

        /// <summary>Ends the waits that have lasted a whole timeout, since timeouts would otherwise add up.</summary>
        public void FailOthers(KvUnavailableException error)
        {
            var latest = _queues._clock.Now - _queues._timeout;
            lock (_queues._gate)
            {
                for (var other = _node.Next; other is not null; other = other.Next)
                {
                    if (other.Value._joinedAt <= latest)
                        other.Value._turn.TrySetResult(error);
                }
            }
        }

        /// <summary>
        /// If the oldest gives up, its turn passes to the newest, since the next may have no time left to use it. From
        /// there it returns to the oldest, which would otherwise starve behind impatient newcomers.
        /// </summary>
        /// <param name="heirWait">How long the next call must have waited to inherit a winner's standing.</param>
        /// <returns>The queue's standing if that ends here: with the last call, or a winner without an heir.</returns>
        public object? Leave(bool hasWon, TimeSpan? heirWait = null)
        {
            lock (_queues._gate)
            {
                if (!hasWon && !_isOutOfOrder && _line.Places.First == _node && _node.Next is not null)
                {
                    var newest = _line.Places.Last!;
                    newest.Value._isOutOfOrder = true;
                    _line.Places.Remove(newest);
                    _line.Places.AddAfter(_node, newest);
                }

                Dispose();
                if (_line.Places.First?.Value is { } next
                    && (!hasWon || _queues._clock.Now - next._joinedAt >= heirWait))
                    return null;
                var standing = _line.Standing;
                _line.Standing = null;
                return standing;
            }
        }

        public void Dispose()
        {
            lock (_queues._gate)
            {
                if (_node.List is null)
                    return;
                _line.Places.Remove(_node);
                if (_line.Places.First is { } first)
                    first.Value._turn.TrySetResult(null);
                else
                    _queues._lines.Remove(_key);
            }
        }
    }

    /// <summary>The state that the key had at some moment after <paramref name="AskedAt"/>.</summary>
    public sealed record Sighting(KvEntry? Entry, TimeSpan AskedAt)
    {
        /// <summary>Whoever gets an entry may change its bytes.</summary>
        public Sighting Copy() =>
            Entry is null ? this : new(new(Entry.Key, [.. Entry.Value], Entry.Version, Entry.ExpiresAt), AskedAt);
    }

    private sealed class Line
    {
        public LinkedList<Place> Places { get; } = [];

        public bool HasReachedRing { get; set; }

        public object? Standing { get; set; }

        public Sighting? Sighting { get; set; }

        public TimeSpan AdvancedAt { get; set; } = TimeSpan.MinValue;
    }
}
