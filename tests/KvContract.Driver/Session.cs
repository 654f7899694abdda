using System.Globalization;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection;

namespace KvContract.Driver;

/// <summary>One client, with its lease, its watch and its cache.</summary>
internal sealed class Session(Request opening, Action<object> print) : IAsyncDisposable
{
    private readonly KvClient _kv = new(opening.ToClientOptions());
    private readonly CancellationTokenSource _stopWatch = new();
    private readonly Dictionary<string, CancellationTokenSource> _signals = [];
    private Task _watching = Task.CompletedTask;
    private IKvLease? _lease;
    private ServiceProvider? _services;

    private IDistributedCache Cache => (_services ??= NewServices()).GetRequiredService<IDistributedCache>();

    public async Task<Answer> ServeAsync(Request request) => request switch
    {
        { Op: "get" } => Answer.Ok(await _kv.GetTextAsync(request.Key, TokenOf(request))),
        { Op: "put", Condition: { } met } => Answer.Of(await _kv.TryPutAsync(request.Key, request.Value, met)),
        { Op: "put" } => await Done(_kv.PutAsync(request.Key, request.Value, ttl: null, TokenOf(request))),
        { Op: "delete", Condition: { } met } => Answer.Of(await _kv.TryDeleteAsync(request.Key, met)),
        { Op: "delete" } => await Done(_kv.DeleteAsync(request.Key)),
        { Op: "add" } => Answer.Ok($"{await _kv.IncrementAsync(request.Key, request.By)}"),
        { Op: "update" } => await Done(_kv.UpdateTextAsync(request.Key, text => text + request.Value)),
        { Op: "list" } => Answer.Ok(await _kv.ListAsync(request.Prefix).Select(each => each.AsText()).ToListAsync()),
        { Op: "deletePrefix" } => await Done(_kv.DeletePrefixAsync(request.Prefix)),
        { Op: "transact" } => Answer.Of(await _kv.TransactAsync(OperationsOf(request))),
        { Op: "batch" } => Answer.Ok((await _kv.BatchAsync(OperationsOf(request))).Select(Answer.Of)),
        { Op: "lock" } => Answer.Ok(await LockAsync(request)),
        { Op: "unlock" } => await Done(_lease!.ReleaseAsync()),
        { Op: "watch" } => Watch(request.Prefix),
        { Op: "unwatch" } => await Done(Task.WhenAll(_stopWatch.CancelAsync(), _watching)),
        { Op: "cacheGet" } => Answer.Ok(await Cache.GetStringAsync(request.Key)),
        { Op: "cacheSet" } => await Done(Cache.SetStringAsync(request.Key, request.Value)),
        { Op: "cacheDelete" } => await Done(Cache.RemoveAsync(request.Key)),
        { Op: "cancel" } => Cancel(request.Signal!),
        { Op: "close" } => await Done(DisposeAsync().AsTask()),
        _ => throw new NotSupportedException($"The driver does not know the op '{request.Op}'."),
    };

    public async ValueTask DisposeAsync()
    {
        _kv.Dispose();
        await _watching;
        _stopWatch.Dispose();
        foreach (var signal in _signals.Values)
            signal.Dispose();
        _services?.Dispose();
    }

    private static IEnumerable<KvOperation> OperationsOf(Request request) =>
        request.Operations.Select(operation => operation.ToOperation());

    private static async Task<Answer> Done(Task call)
    {
        await call;
        return Answer.Ok();
    }

    private CancellationToken TokenOf(Request request) =>
        request.Signal is { } name ? (_signals[name] = new()).Token : CancellationToken.None;

    private Answer Cancel(string signal)
    {
        _signals.GetValueOrDefault(signal)?.Cancel();
        return Answer.Ok();
    }

    /// <summary>The cache takes its time limits from the registered options.</summary>
    private ServiceProvider NewServices()
    {
        var services = new ServiceCollection();
        services.AddKvClient(opening.Configure);
        return services.AddKvDistributedCache().BuildServiceProvider();
    }

    private async Task<string?> LockAsync(Request request)
    {
        var lease = request.Wait
            ? await _kv.AcquireLeaseAsync(request.Key, request.ToLeaseOptions())
            : await _kv.TryAcquireLeaseAsync(request.Key, request.ToLeaseOptions());
        if (lease is null)
            return null;
        _lease = lease;
        lease.Lost.Register(() => Report("lost"));
        return lease.FencingToken.ToString(CultureInfo.InvariantCulture);
    }

    private Answer Watch(string prefix)
    {
        _watching = FollowAsync(prefix);
        return Answer.Ok();
    }

    private async Task FollowAsync(string prefix)
    {
        try
        {
            await foreach (var change in _kv.WatchPrefixAsync(prefix, _stopWatch.Token))
            {
                if (change is KvChange.Put(var entry))
                    Report("put", entry.Key, entry.AsText());
                else if (change is KvChange.Delete(var key) delete)
                    print(new { opening.Client, Event = "delete", Key = key, Expired = delete.IsExpired });
                else if (change is KvChange.Synced synced)
                    print(new { opening.Client, Event = "synced", At = synced.At?.ToUnixTimeMilliseconds() });
                else
                    Report("reset");
            }
        }
        catch (OperationCanceledException)
        {
            // The watch was stopped, or its client closed.
        }
        catch (Exception error)
        {
            print(new { opening.Client, Event = "failed", Error = error.Message });
        }
    }

    private void Report(string name, string? key = null, string? value = null) =>
        print(new { opening.Client, Event = name, Key = key, Value = value });
}
