namespace Akka.Kv.Client.Tests.Support;

internal static class Clients
{
    /// <summary>For what must happen. A passing test does not wait for it.</summary>
    public static TimeSpan Patience => Eventually.Patience;

    public static KvClient Of(params ScriptedNode[] nodes) => new(OptionsFor(nodes));

    public static KvClientOptions OptionsFor(params ScriptedNode[] nodes) =>
        OptionsFor(nodes.Select(node => node.Url));

    public static KvClientOptions OptionsFor(IEnumerable<string> urls) =>
        new KvClientOptions { Timeout = Patience, AttemptTimeout = Patience / 2 }.WithNodes(urls);

    public static async Task<T> Next<T>(this IAsyncEnumerator<T> items)
    {
        Assert.True(await items.MoveNextAsync().AsTask().WaitAsync(Patience));
        return items.Current;
    }

    public static Task Cancelled(this CancellationToken token)
    {
        var cancelled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        token.Register(cancelled.SetResult);
        return cancelled.Task.WaitAsync(Patience, CancellationToken.None);
    }
}
