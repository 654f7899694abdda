using Akka.Kv.Client.Transactions;

namespace Akka.Kv.Client.Views;

/// <summary>Opens a view for a snapshot, an export or a copy, and waits while the ring has none to spare.</summary>
/// <param name="retryTimeout">How long to ask again while nodes list keys, but open no view.</param>
/// <param name="note">Tells the user of a delay, or of trouble with the view.</param>
internal sealed class ViewOpener(Ring ring, string prefix, TimeSpan retryTimeout, Action<string> note)
{
    /// <summary>An open with an unknown outcome may leave a view behind, and a key may have only four.</summary>
    private const int UnknownInARow = 2;

    private const string Reason = "Each running save, restore, export or copy needs a view of its own.";

    private readonly string _query = $"prefix={Uri.EscapeDataString(prefix)}";

    /// <summary>A backup or its restore may take the places that the ring keeps from exports and copies.</summary>
    public bool IsForBackup { get; init; }

    /// <summary>What else the user can do without a view: a sentence, after a space.</summary>
    public string Alternative { get; init; } = "";

    /// <returns>Null if the ring had never written a transaction when the call began.</returns>
    /// <exception cref="KvException">It is unknown whether the ring needs a view, or none was opened.</exception>
    public async Task<View?> OpenAsync(CancellationToken cancellationToken = default)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, ring.Closed);
        var end = ring.Clock.Now + retryTimeout;
        var unknown = 0;
        for (var attempt = 1; ; attempt++)
        {
            var (node, isNeeded) = await CheckAsync(ended.Token).ConfigureAwait(false);
            if (!isNeeded)
                return null;
            var (id, failure) = await AskAsync(node, ended.Token).ConfigureAwait(false);
            if (failure is null)
                return new(ring, prefix, id, note);
            if (failure.ProblemType == "view-not-needed")
                return null;
            if (failure.Kind == FailureKind.Refused)
                throw failure.AsRefusal();

            var awaitsExpiry = failure.Kind == FailureKind.Unknown && ++unknown % UnknownInARow == 0;
            var pause = awaitsExpiry
                ? View.Lifetime
                : Backoff.AfterFailures(attempt) + (failure.RetryAfter ?? TimeSpan.Zero);
            var left = end - ring.Clock.Now;
            if (pause >= left)
                throw failure.AsUnavailable($"{Reason} This one got none, so try again later.{Alternative}");
            if (awaitsExpiry)
                note($"{failure.Text} Waiting {pause.TotalSeconds:0} s, until any view that it has opened expires.");
            else if (attempt == 2)
                note($"{failure.Text} {Reason} Trying again for up to {left.TotalSeconds:0} s.");
            await ring.PauseAsync(pause, cancellationToken).ConfigureAwait(false);
        }
    }

    private static string IdIn(Answer answer) =>
        Wire.VersionOf(JsonSerializer.Deserialize(answer.Body, Wire.Default.WireView)?.View).ToString();

    /// <summary>Lists a key, so that no open is lost at a node that is down or hangs.</summary>
    /// <returns>The node, and false if its page says that the ring needs no view. An older node does not say.</returns>
    private Task<(Node Node, bool IsNeeded)> CheckAsync(CancellationToken ended) => ViewCalls.RepeatAsync(
        ring, new(HttpMethod.Get, $"/v0/keys?{_query}&limit=1"), page => page.Header("Kv-Transactions") != "none",
        ring.NewDeadline(), ended);

    private async Task<Attempt<string>> AskAsync(Node node, CancellationToken ended)
    {
        var target = $"/v0/view?{_query}{(IsForBackup ? "&backup=1" : "")}";
        var open = new Request(HttpMethod.Post, target) { Body = ReadOnlyMemory<byte>.Empty };
        var timeout = ring.Timeouts.Attempt * Transaction.AttemptsPerTransaction;
        return await ring.Sender.SendAsync(node, open, IdIn, timeout, ended).ConfigureAwait(false);
    }
}
