namespace KvNode.Transactions.Rules;

/// <summary>Opens, renews and closes views, each by a compare-and-set of their list.</summary>
internal sealed class Views(Registers registers)
{
    private static readonly Unavailable TooMany = new(
        $"{ViewRequest.MaxOpen} views are open already, one for each running snapshot. Try again when one has ended; "
        + $"an abandoned view expires after {ViewRequest.Lifetime.TotalMinutes} minutes",
        RetryAfter: TimeSpan.FromSeconds(5));

    private readonly IProcedureHost _host = registers.Host;

    private long NewExpiry => _host.Clock.ExpiryTime + (long)ViewRequest.Lifetime.TotalMilliseconds;

    public async Task<ClientReply> RunAsync(ViewRequest request)
    {
        try
        {
            if (!await AllowsIntentsAsync())
                return request is OpenView ? new ViewNotNeeded() : new ViewClosed();
            return await (request switch
            {
                OpenView open => OpenAsync(open.Prefix),
                RenewView renew => ChangeAsync(renew.Id, renew.MayRead, renews: true),
                CloseView close => ChangeAsync(close.Id, close.MayRead, renews: false),
                _ => throw new ArgumentException($"{request.GetType().Name} is unknown", nameof(request)),
            });
        }
        catch (StepFailedException failure)
        {
            // Even an unknown outcome counts as not applied. A view whose id no client has learned simply expires, and
            // renewing or closing a view may be repeated.
            return failure.NotApplied("changing the list of views");
        }
    }

    /// <summary>Reads the list, and closes the views that have expired.</summary>
    public async Task<ViewList> ReadAndPruneAsync()
    {
        for (; ; )
        {
            var list = await ReadAsync();
            var unexpired = list.UnexpiredAt(_host.Clock.ExpiryTime);
            if (unexpired.Count == list.Open.Count)
                return list;
            await TryReplaceAsync(list, unexpired);
        }
    }

    /// <summary>
    /// Whether the ring allows intents, even if this node has not heard so yet. It scans an empty range on a majority
    /// of every partition, and replicas serve only nodes whose ring equals their own. So if this node's level is still
    /// too low afterwards, no key has had an intent.
    /// </summary>
    private async Task<bool> AllowsIntentsAsync()
    {
        if (_host.AllowsIntents)
            return true;
        var nothing = KeyPrefix.Empty.Start;
        var reply = await registers.RunAsync(new RangeEntities(nothing, nothing, 1, IsCluster: true, default, default));
        return reply is RangeChunk ? _host.AllowsIntents : throw new StepFailedException(reply);
    }

    private async Task<ClientReply> OpenAsync(KeyPrefix prefix)
    {
        for (var id = Version.None; ;)
        {
            var list = await ReadAsync();
            // The last write had an unknown outcome, and was applied.
            if (list.Find(id) is not null)
                return new ViewOpen(id);
            var open = list.UnexpiredAt(_host.Clock.ExpiryTime);
            if (open.Count >= ViewRequest.MaxOpen)
                return TooMany;
            // The read has moved the clock past the list's tag, and so past the id of every earlier view.
            if (!_host.Clock.TryNext(out id) || id <= list.Tag)
                throw registers.Failure(_host.Clock.Hindrance);
            if (await TryReplaceAsync(list, [.. open, new View(id, NewExpiry, prefix)]))
                return new ViewOpen(id);
        }
    }

    private async Task<ClientReply> ChangeAsync(Version id, Func<KeyPrefix, bool> mayRead, bool renews)
    {
        for (; ; )
        {
            var list = await ReadAsync();
            if (list.Find(id) is not { } view)
                return new ViewClosed();
            if (!mayRead(view.Prefix))
                return new ViewForbidden();
            var open = list.Open.Where(other => other.Id != id).ToList();
            if (renews)
                open.Add(view with { ExpiresAt = NewExpiry });
            if (await TryReplaceAsync(list, open))
                return renews ? new ViewOpen(id) : new ViewClosed();
        }
    }

    private async Task<ViewList> ReadAsync() => ViewList.In(await registers.ReadAsync(HiddenKeys.Views));

    private async Task<bool> TryReplaceAsync(ViewList list, IReadOnlyList<View> open)
    {
        var condition = list.Tag is { } tag ? Condition.Match(tag) : Condition.Absent;
        return await registers.WriteAsync(HiddenKeys.Views, condition, ViewList.ToBytes(open)) is Written;
    }
}
