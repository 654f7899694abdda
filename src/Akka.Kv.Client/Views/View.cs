namespace Akka.Kv.Client.Views;

/// <summary>An open view: a cut between transactions. It renews itself until it is closed.</summary>
internal sealed class View : IAsyncDisposable
{
    /// <summary>The problem's type once the ring has closed a view.</summary>
    public const string ClosedProblem = "view-closed";

    /// <summary>After this long without a renewal, the ring closes a view.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan RenewalInterval = Lifetime / 4;
    private static readonly TimeSpan ClosingLimit = TimeSpan.FromSeconds(15);

    private static readonly ListingForm<(string Key, KvVersion? Version)> ImageKeys = new("images=1", page =>
    [
        .. (page.Absent ?? throw new InvalidDataException("It is too old to list images"))
            .Select(key => (key, (KvVersion?)null)),
        .. page.Entries.Select(entry => (entry.Key, (KvVersion?)Wire.VersionOf(entry.Version))),
    ]);

    private readonly CancellationTokenSource _stop = new();
    private readonly Ring _ring;
    private readonly string _prefix;
    private readonly string _id;
    private readonly Action<string> _note;
    private readonly Task _renewing;
    private readonly Lazy<Task> _closing;

    /// <param name="note">Tells the user of a failure to renew or close it, on any thread.</param>
    public View(Ring ring, string prefix, string id, Action<string> note)
    {
        _ring = ring;
        _prefix = prefix;
        _id = id;
        _note = note;
        _closing = new(CloseAsync);
        _renewing = KeepOpenAsync();
    }

    /// <exception cref="KvRefusedException">With <see cref="ClosedProblem"/>: the rest cannot be had.</exception>
    public IAsyncEnumerable<KvEntry> ListAsync() =>
        new Listing<KvEntry>(_ring, _prefix, ListingForm.Entries, _id) { WaitsForAll = true }
            .ReadAheadAsync(after: null);

    /// <summary>The keys that transactions have written since it opened, and what the first found, if any.</summary>
    /// <inheritdoc cref="ListAsync"/>
    public IAsyncEnumerable<(string Key, KvVersion? Version)> ListImagesAsync() =>
        new Listing<(string, KvVersion?)>(_ring, _prefix, ImageKeys, _id).ReadAheadAsync(after: null);

    /// <summary>Blocks, for a process that is about to end.</summary>
    public void Close(TimeSpan limit)
    {
        if (!_closing.Value.Wait(limit))
            NoteLeftOpen($"No node answered within {limit.TotalSeconds:0} s.");
    }

    /// <summary>Closes it, once. A failure is only noted, since it does no harm to what was listed.</summary>
    public ValueTask DisposeAsync() => new(_closing.Value);

    private async Task KeepOpenAsync()
    {
        using var timer = new PeriodicTimer(RenewalInterval, _ring.Clock.Provider);
        try
        {
            var isOpen = true;
            while (isOpen && await timer.WaitForNextTickAsync(_stop.Token).ConfigureAwait(false))
                isOpen = await RenewAsync().ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The view is being closed.
        }
    }

    /// <returns>False if the ring has closed it.</returns>
    private async Task<bool> RenewAsync()
    {
        try
        {
            await SendAsync(HttpMethod.Put, RenewalInterval, _stop.Token).ConfigureAwait(false);
            return true;
        }
        catch (KvException e)
        {
            var isOpen = e.ProblemType != ClosedProblem;
            _note($"The listing's view could not be renewed. {e.Message}{(isOpen ? " Trying again." : "")}");
            return isOpen;
        }
    }

    private async Task CloseAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _renewing.ConfigureAwait(false);
        _stop.Dispose();
        try
        {
            await SendAsync(HttpMethod.Delete, ClosingLimit, CancellationToken.None).ConfigureAwait(false);
        }
        catch (KvException e)
        {
            NoteLeftOpen(e.Message);
        }
    }

    private void NoteLeftOpen(string why) =>
        _note($"The listing's view could not be closed, and will expire within two minutes. {why}");

    /// <summary>Not by the client's timeouts, with which one node that hangs could outlive the view.</summary>
    private Task SendAsync(HttpMethod method, TimeSpan limit, CancellationToken cancellationToken) =>
        ViewCalls.RepeatAsync(
            _ring, ViewCalls.RequestFor(method, _id),
            new(_ring.Clock.Now + limit, limit / 3) { IsUrgent = true }, cancellationToken);
}
