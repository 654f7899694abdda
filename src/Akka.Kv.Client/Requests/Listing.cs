using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Client;

/// <summary>Reads a prefix page by page. Any node continues after the last page.</summary>
/// <param name="ring">The nodes.</param>
/// <param name="prefix">What the keys begin with.</param>
/// <param name="form">What the pages are asked for.</param>
/// <param name="view">The id of the view to read through, if any.</param>
internal sealed class Listing<T>(Ring ring, string prefix, ListingForm<T> form, string? view = null)
{
    /// <summary>Lasts longer than the 5 s for which a node waits for another's page by default.</summary>
    private const long LongAttemptTicks = 7 * TimeSpan.TicksPerSecond;

    private readonly LeftOutNodes _leftOut = new(ring);

    /// <summary>The most that a node allows by default. One with a lower limit gets its own page size.</summary>
    private string _limit = "&limit=1000";

    /// <summary>True: the pages wait for every node that is up, however slow it is.</summary>
    public bool WaitsForAll { get; init; }

    /// <summary>Is asked first, unless a page has left a node out.</summary>
    public Node? PreferredNode { get; init; }

    /// <summary>Asks for a page only when the caller has read the one before.</summary>
    public async IAsyncEnumerable<T> ReadAsync(
        string? after, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        CancellationToken? leaving = null;
        do
        {
            (var entries, after) = await TracedPageAsync(after, cancellationToken).ConfigureAwait(false);
            RequireSameRing(leaving ??= ring.Identity.Leaving);
            foreach (var entry in entries)
                yield return entry;
        }
        while (after is not null);
    }

    /// <summary>Fetches each page while the caller reads the one before.</summary>
    public async IAsyncEnumerable<T> ReadAheadAsync(string? after)
    {
        using var stop = new CancellationTokenSource();
        CancellationToken? leaving = null;
        var page = TracedPageAsync(after, stop.Token);
        try
        {
            do
            {
                (var entries, after) = await page.ConfigureAwait(false);
                RequireSameRing(leaving ??= ring.Identity.Leaving);
                if (after is not null)
                    page = TracedPageAsync(after, stop.Token);
                foreach (var entry in entries)
                    yield return entry;
            }
            while (after is not null);
        }
        finally
        {
            // A caller that stops early needs neither the next page nor its failure.
            await stop.CancelAsync().ConfigureAwait(false);
            await ((Task)page).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static void RequireSameRing(CancellationToken leaving)
    {
        if (leaving.IsCancellationRequested)
            throw new KvUnavailableException("The ring was replaced during the listing. Start the listing again.");
    }

    private Task<(T[] Entries, string? Next)> TracedPageAsync(string? after, CancellationToken cancellationToken) =>
        Tracing.TraceAsync("list", () => PageAsync(after, cancellationToken));

    private async Task<(T[] Entries, string? Next)> PageAsync(string? after, CancellationToken cancellationToken)
    {
        var target = $"/v0/keys?prefix={Uri.EscapeDataString(prefix)}&after={Uri.EscapeDataString(after ?? "")}"
            + $"&{form.Query}{_limit}{(view is null ? "" : $"&view={view}")}"
            + (WaitsForAll ? "&waitForAll=1" : "");
        var request = new Request(HttpMethod.Get, target) { PreferredNode = _leftOut.PreferredNode ?? PreferredNode };
        try
        {
            return await ring.SendAsync(request, PageIn, NewDeadline(), cancellationToken).ConfigureAwait(false);
        }
        catch (KvRefusedException e) when (e.ProblemType == "bad-parameter" && _limit.Length > 0)
        {
            _limit = "";
        }

        return await PageAsync(after, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>With a shorter attempt, one hung disk would make every node seem to hang.</summary>
    private Deadline NewDeadline() =>
        ring.NewDeadline() with { MinAttempt = TimeSpan.FromTicks(WaitsForAll ? LongAttemptTicks : 0) };

    private (T[] Entries, string? Next) PageIn(Answer answer)
    {
        // A proxy may have dropped the parameter. Another node is then asked.
        if (view is not null && answer.Header("Kv-View") != view)
            throw new InvalidDataException("It has ignored the view, or a proxy has dropped the header Kv-View");
        var page = JsonSerializer.Deserialize(answer.Body, Wire.Default.WirePage)
            ?? throw new InvalidDataException("The page is null");
        // While a node is down, an application that lists often would flood its log with warnings.
        _leftOut.Note(answer, WaitsForAll ? LogLevel.Warning : LogLevel.Debug);
        return (form.Read(page), page.Next);
    }
}
