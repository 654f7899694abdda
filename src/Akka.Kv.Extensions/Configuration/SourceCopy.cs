using System.Net;

namespace Akka.Kv.Extensions.Configuration;

/// <summary>Copies a source's own key and the keys under it, and hands over each complete state.</summary>
/// <remarks>They have a watch each: a common prefix would bring <c>shopping/</c> along with <c>shop</c>.</remarks>
/// <param name="known">The entries in use, which stay if the ring has lost them.</param>
/// <param name="publish">Gets the entries in ordinal order, and a message if the source's own key is missed.</param>
internal sealed class SourceCopy(
    IKvClient client, KvConfigurationSource source, HeldEntry[] known, Action<HeldEntry[], string?> publish)
{
    private readonly Lock _gate = new();
    private HeldEntry[]? _own = source.Key is null ? [] : null;
    private HeldEntry[]? _under;
    private string? _refusal;

    /// <summary>Ends only with the failure of a watch.</summary>
    public async Task FollowAsync(CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task[] watches = [FollowKeyAsync(ended.Token), FollowUnderAsync(ended.Token)];
        try
        {
            await Task.WhenAny(watches).Unwrap().ConfigureAwait(false);
            await Task.WhenAll(watches).ConfigureAwait(false);
        }
        finally
        {
            // The first failure is the one that is thrown.
            await ended.CancelAsync().ConfigureAwait(false);
            await Task.WhenAll(watches).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task FollowKeyAsync(CancellationToken cancellationToken)
    {
        if (source.Key is not { } key)
            return;
        HeldEntry[] own = [.. known.Where(held => held.Entry.Key == key)];
        try
        {
            // Only the watch of a prefix tells a deletion from a loss. Its price is paid only if there is a document.
            if (own.Length > 0 || await WaitForKeyAsync(key, cancellationToken).ConfigureAwait(false))
            {
                await FollowPrefixAsync(key, other => other == key, held => Set(ref _own, held), cancellationToken)
                    .ConfigureAwait(false);
            }
        }
        // An API key for "shop/" does not grant "shop".
        catch (KvRefusedException e) when (e.StatusCode == HttpStatusCode.Forbidden && _own is null)
        {
            _refusal = $"The API key may not read '{key}', so no JSON document is loaded from it. "
                + $"Grant that, or pass '{source.Prefix}' to AddKv.";
            Set(ref _own, own);
        }
    }

    /// <returns>False if the watch ends before the key has a value.</returns>
    private async Task<bool> WaitForKeyAsync(string key, CancellationToken cancellationToken)
    {
        await foreach (var entry in client.WatchAsync(key, cancellationToken).ConfigureAwait(false))
        {
            if (entry is not null)
                return true;
            Set(ref _own, []);
        }

        return false;
    }

    private Task FollowUnderAsync(CancellationToken cancellationToken) =>
        FollowPrefixAsync(source.Prefix, key => key != source.Key, held => Set(ref _under, held), cancellationToken);

    private async Task FollowPrefixAsync(
        string prefix, Func<string, bool> isWanted, Action<HeldEntry[]> synced, CancellationToken cancellationToken)
    {
        var copy = new PrefixCopy(known.Where(held => isWanted(held.Entry.Key)));
        await foreach (var change in client.WatchPrefixAsync(prefix, cancellationToken).ConfigureAwait(false))
        {
            if (change is KvChange.Put put && !isWanted(put.Entry.Key))
                continue;
            copy.Apply(change);
            if (change is not KvChange.Synced)
                continue;
            copy.DropExpired(source.Options.TimeProvider);
            synced(copy.Entries);
        }
    }

    private void Set(ref HeldEntry[]? part, HeldEntry[] entries)
    {
        lock (_gate)
        {
            part = entries;
            if (_own is not null && _under is not null)
                publish([.. _own, .. _under], _refusal ?? Absence());
        }
    }

    private string? Absence() => _own is [] && JsonSettings.IsFileName(source.Path) && !source.Options.Optional
        ? $"The key '{source.Path}' does not exist. Its settings are loaded when it is written."
        : null;
}
