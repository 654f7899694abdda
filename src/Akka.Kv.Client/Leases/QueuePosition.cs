using System.Security.Cryptography;
using System.Text;

namespace Akka.Kv.Client.Leases;

/// <summary>
/// A contender's position in line. One that is passed over leaves a note beside the lease's key, and those who come
/// back give way to it. The note grants nothing, so a race for it, or its loss, costs only time.
/// </summary>
/// <remarks>It cannot be in the lease's own entry: a holder takes any other value there for a loss.</remarks>
internal sealed class QueuePosition(Ring ring, string key, string owner)
{
    private const string Waits = " waits since ";

    private readonly EntityRequests _requests = new(ring, quorum: "");
    private readonly string _noteKey = key + "~next-in-line";
    private readonly string _name = $"{owner} {RandomNumberGenerator.GetHexString(16, lowercase: true)}";
    private readonly Lock _gate = new();
    private WaitHistory _history = new();
    private Task<KvVersion?> _note = Task.FromResult<KvVersion?>(null);
    private TimeSpan _keepsAt;
    private bool _hasLeft;

    /// <summary>Reads the note, and counts another's as being passed over.</summary>
    public async Task<NextInLine> LookAsync(CancellationToken cancellationToken)
    {
        KvEntry? note;
        try
        {
            note = await _requests.GetAsync(_noteKey, ring.NewDeadline(), cancellationToken).ConfigureAwait(false);
        }
        catch (KvRefusedException e)
        {
            // The note's key may be too long. Any other refusal meets the claim as well.
            ring.Log.LineFailed(key, e.Message);
            return NextInLine.Nobody;
        }

        if (note is null || SinceOf(note) is null)
            return NextInLine.Nobody;
        if (IsMine(note))
            return NextInLine.Self;
        Saw(note);
        return NextInLine.Another;
    }

    public void Saw(KvEntry ahead)
    {
        lock (_gate)
            _history = _history.Saw(ahead, ring.Clock.Now);
    }

    /// <returns>How long the next waiter must have waited to keep the note; null if none is due.</returns>
    public TimeSpan? Win(KvVersion version)
    {
        lock (_gate)
        {
            _history = _history.Won(version);
            return _history.Entitlement is null ? null : WaitHistory.Beat;
        }
    }

    /// <summary>The contender still wants the lease. A note that it is due is written in the background.</summary>
    public void Keep()
    {
        lock (_gate)
        {
            var now = ring.Clock.Now;
            _history = _history.Asked(now);
            if (_hasLeft || now < _keepsAt || !_note.IsCompleted)
                return;
            if (_history is { Since: { } since, Entitlement: { } ttl })
            {
                _note = WriteAsync(since, ttl, _note);
                _keepsAt = now + (WaitHistory.Beat / 2);
            }
        }
    }

    /// <summary>Removes the contender's note. Failures are logged: the note then expires.</summary>
    public async Task LeaveAsync()
    {
        Task<KvVersion?> note;
        lock (_gate)
        {
            note = _note;
            _hasLeft = true;
        }

        if (await note.ConfigureAwait(false) is not { } version)
            return;
        try
        {
            await _requests
                .DeleteAsync(_noteKey, KvCondition.Version(version), ring.NewDeadline(), CancellationToken.None)
                .ConfigureAwait(false);
        }
        catch (Exception e) when (e is KvException or OperationCanceledException or ObjectDisposedException)
        {
            ring.Log.LineFailed(key, e.Message);
        }
    }

    /// <returns>Null for an entry that is no note, and so is neither obeyed nor overwritten.</returns>
    private static KvVersion? SinceOf(KvEntry note) =>
        note.ExpiresAt is not null && Encoding.UTF8.GetString(note.Value).Split(Waits) is [_, .., var last]
        && KvVersion.TryParse(last, out var since)
            ? since
            : null;

    private bool IsMine(KvEntry note) =>
        Encoding.UTF8.GetString(note.Value).StartsWith(_name + Waits, StringComparison.Ordinal);

    /// <returns>The version of the contender's note, if it has one.</returns>
    private async Task<KvVersion?> WriteAsync(KvVersion since, TimeSpan ttl, Task<KvVersion?> previous)
    {
        // Yields, so that no handler of the user's runs under the lock.
        var written = await previous.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            var note = await _requests.GetAsync(_noteKey, ring.NewDeadline(), CancellationToken.None)
                .ConfigureAwait(false);
            var hasPrecedence = note is null || IsMine(note) || (SinceOf(note) is { } other && since < other);
            if (!hasPrecedence)
                return null;
            // Without a condition, which a distant contender would never meet while near ones take turns.
            var value = Utf8.Strict.GetBytes($"{_name}{Waits}{since}");
            var result = await _requests
                .PutAsync(_noteKey, value, condition: null, ttl, ring.NewDeadline(), CancellationToken.None)
                .ConfigureAwait(false);
            return result.Version;
        }
        catch (Exception e) when (e is KvException or OperationCanceledException or ObjectDisposedException)
        {
            ring.Log.LineFailed(key, e.Message);
            return written;
        }
    }
}

internal enum NextInLine
{
    Nobody,
    Self,
    Another,
}
