using System.Net;
using System.Net.Sockets;
using Akka.Event;
using KvNode.Remoting.Sockets;

namespace KvNode.Tests.Remoting;

public sealed class NameResolverTests
{
    private static readonly IPAddress[] First = [IPAddress.Loopback];

    private readonly NameResolver _names;
    private Func<IPAddress[]> _answer = () => First;

    public NameResolverTests() => _names = new(host => host == "a.test" ? _answer() : First, NoLogger.Instance);

    [Fact]
    public async Task A_hanging_lookup_takes_one_thread_outside_the_pool_and_holds_up_no_dial()
    {
        await Resolve();
        var release = new TaskCompletionSource<IPAddress[]>();
        var onPool = new List<bool>();
        _answer = () =>
        {
            lock (onPool)
                onPool.Add(Thread.CurrentThread.IsThreadPoolThread);
            return release.Task.GetAwaiter().GetResult();
        };

        var answers = await Task.WhenAll(Resolve(), Resolve(), Resolve(), Resolve("b.test"));

        Assert.All(answers, answer => Assert.Equal(First, answer));
        await Eventually.Holds(() => onPool.Count > 0, "the lookup");
        Assert.False(Assert.Single(onPool));
        release.SetResult([IPAddress.IPv6Loopback]);
        await Eventually.Holds(async () => (await Resolve())[0].Equals(IPAddress.IPv6Loopback), "the new address");
    }

    [Fact]
    public async Task The_last_addresses_outlive_the_resolver_but_not_the_name()
    {
        await Resolve();

        _answer = () => throw new SocketException((int)SocketError.TryAgain);
        Assert.Equal(First, await Resolve());

        _answer = () => throw new SocketException((int)SocketError.HostNotFound);
        await Eventually.Holds(async () => await Record.ExceptionAsync(() => Resolve()) is IOException, "a failure");
    }

    private Task<IPAddress[]> Resolve(string host = "a.test") => _names.ResolveAsync(host, default);
}
