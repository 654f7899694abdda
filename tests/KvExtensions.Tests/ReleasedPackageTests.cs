using Released.Peers;
using Side = System.Func<string, System.Threading.Tasks.Task<string>>;

namespace KvExtensions.Tests;

/// <summary>One program runs twice at once: here on today's packages, and as a process on older ones.</summary>
[Collection(nameof(SharedRing))]
public sealed class ReleasedPackageTests(SharedRing ring)
{
    private const int Handovers = 8;
    private const int WinsInARow = 3;

    private static readonly TimeSpan ContestLimit = TimeSpan.FromMinutes(3);

    private readonly string _prefix = SharedRing.NewPrefix();

    [Theory, Needs(Need.Releases)]
    [InlineData("7476095")]
    [InlineData("378cccb")]
    [InlineData("1a02457")]
    [InlineData("ffebee5")]
    [InlineData("9cb0725")]
    [InlineData("b0f8ac7")]
    public async Task Released_packages_share_cache_entries_and_a_lease_with_those_of_today(string commit)
    {
        var options = ring.Options();
        string[] arguments =
            [_prefix, options.ApiKey!, options.CertificateAuthorityFile!, .. ring.Urls.Select(url => url.AbsoluteUri)];
        using var released = await ReleasedPeer.Start(commit, arguments);
        using var today = new Peer(arguments);

        (Side, Side)[] orders = [(released.Ask, today.Ask), (today.Ask, released.Ask)];
        foreach (var (owner, other) in orders)
        {
            foreach (var key in new[] { "plain", "#marked", new string('k', 2000) })
                await OverwriteAndRemove(owner, other, key);
            await Renew(owner, other, "get");
            await Renew(owner, other, "refresh");
            await Expire(owner, other);
        }

        await Contend(released.Ask, today.Ask);
    }

    private static async Task OverwriteAndRemove(Side owner, Side other, string key)
    {
        await owner($"set {key} first");
        Assert.Equal("first", await other($"get {key}"));
        await other($"set {key} second");
        Assert.Equal("second", await owner($"get {key}"));

        // Neither has read what it now replaces or removes.
        await other($"set {key} third");
        await owner($"set {key} fourth");
        Assert.Equal("fourth", await other($"get {key}"));
        await owner($"set {key} fifth");
        await other($"remove {key}");
        Assert.Equal("miss", await owner($"get {key}"));

        await owner($"set {key} sixth");
        Assert.Equal("sixth", await other($"get {key}"));
        await owner($"remove {key}");
        Assert.Equal("miss", await other($"get {key}"));
    }

    /// <summary>Only the programs' clocks jump, so the store still has the entry.</summary>
    private static async Task Expire(Side owner, Side other)
    {
        await owner("set limited value for 30");
        await Task.WhenAll(owner("advance 20"), other("advance 20"));
        Assert.Equal("value", await other("get limited"));
        await Task.WhenAll(owner("advance 20"), other("advance 20"));
        Assert.Equal("miss", await other("get limited"));
    }

    private async Task Renew(Side owner, Side other, string access)
    {
        await owner("set session value sliding 100");
        var set = await Stored();
        await Task.WhenAll(owner("advance 50"), other("advance 50"));

        await other($"{access} session");

        // A Get may return before its renewal.
        var renewed = await Eventually.Holds(
            Stored, entry => entry.Version != set.Version, $"a renewal by {access}", Eventually.Patience);
        Assert.InRange((renewed.ExpiresAt!.Value - DateTimeOffset.UtcNow).TotalMinutes, 100, 111);
        Assert.Equal("value", await owner("get session"));
        // Older packages rely on the record, which a renewal without the value leaves behind, so they renew once more.
        await owner("refresh session");
        var settled = await Stored();
        await other("refresh session");
        await owner("refresh session");
        Assert.Equal(settled.Version, (await Stored()).Version);

        async Task<KvEntry> Stored() => Assert.IsType<KvEntry>(await ring.Client.GetAsync(_prefix + "session"));
    }

    /// <summary>
    /// A side asks again as soon as it has released the lease, and so races with the waiter. Older packages neither
    /// get in line nor give way, so after a few wins in a row it stands back until the waiter has had its turn.
    /// </summary>
    private async Task Contend(Side released, Side today)
    {
        var turns = new ConcurrentQueue<(string Holder, ulong Token)>();
        var holders = 0;

        await Task.WhenAll(TakeTurns("released", released), TakeTurns("today", today)).WaitAsync(ContestLimit);

        var tokens = turns.Select(turn => turn.Token).ToList();
        Assert.Equal(tokens.Distinct().Order().ToList(), tokens);

        bool IsOver()
        {
            var names = turns.Select(turn => turn.Holder).ToList();
            return names.Zip(names.Skip(1)).Count(pair => pair.First != pair.Second) >= Handovers;
        }

        async Task TakeTurns(string name, Side side)
        {
            while (!IsOver())
            {
                var token = ulong.Parse(await side($"acquire {_prefix}lease"));
                Assert.Equal(1, Interlocked.Increment(ref holders));
                turns.Enqueue((name, token));
                // The holder's work, during which a second holder would show.
                await side($"set guarded {token}");
                Assert.Equal($"{token}", await side("get guarded"));
                Interlocked.Decrement(ref holders);
                Assert.Equal("released", await side("release"));
                await Eventually.Holds(
                    () => IsOver() || turns.TakeLast(WinsInARow).Count(turn => turn.Holder == name) < WinsInARow,
                    $"the waiter gets the lease that the side '{name}' has released");
            }
        }
    }
}
