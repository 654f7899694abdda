using System.Net;
using Akka.Kv.Client;

namespace Akka.Kv.Extensions.Configuration;

/// <summary>Copies a source's own key and the keys under it, and hands over each complete state.</summary>
/// <remarks>They have a watch each: a common prefix would bring <c>shopping/</c> along with <c>shop</c>.</remarks>
/// <param name="publish">Gets the entries in ordinal order, and a message if the source's own key is missed.</param>
internal sealed class SourceCopy(KvClient client, KvConfigurationSource source, Action<KvEntry[], string?> publish)
{
    private readonly Lock _gate = new();
    private KvEntry[]? _own = source.Key is null ? [] : null;
    private KvEntry[]? _under;
    private string? _refusal;

    /// <summary>Ends only with the failure of a watch.</summary>
    public async Task FollowAsync(CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task[] watches = [FollowKeyAsync(ended.Token), FollowPrefixAsync(ended.Token)];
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
        try
        {
            await foreach (var entry in client.WatchAsync(key, cancellationToken).ConfigureAwait(false))
                Set(ref _own, entry is null ? [] : [entry]);
        }
        // An API key for "shop/" does not grant "shop".
        catch (KvRefusedException e) when (e.StatusCode == HttpStatusCode.Forbidden && _own is null)
        {
            _refusal = $"The API key may not read '{key}', so no JSON document is loaded from it. "
                + $"Grant that, or pass '{source.Prefix}' to AddKv.";
            Set(ref _own, []);
        }
    }

    private async Task FollowPrefixAsync(CancellationToken cancellationToken)
    {
        var entries = new SortedDictionary<string, KvEntry>(StringComparer.Ordinal);
        await foreach (var change in client.WatchPrefixAsync(source.Prefix, cancellationToken).ConfigureAwait(false))
        {
            if (change is KvChange.Reset)
                entries.Clear();
            else if (change is KvChange.Put { Entry: var entry })
                entries[entry.Key] = entry;
            else if (change is KvChange.Delete { Key: var key })
                entries.Remove(key);
            else if (change is KvChange.Synced)
                Set(ref _under, [.. entries.Values]);
        }
    }

    private void Set(ref KvEntry[]? part, KvEntry[] entries)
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
