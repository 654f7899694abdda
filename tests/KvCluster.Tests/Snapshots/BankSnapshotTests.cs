using KvTesting.Banking;
using KvTesting.Platform;

namespace KvCluster.Tests.Snapshots;

/// <summary>Ballast spreads the accounts of a bank over three pages, and the save is held up in the second.</summary>
[Collection(nameof(SharedRing))]
public sealed class BankSnapshotTests(SharedRing ring) : IDisposable
{
    private const int InSecondPage = 800_000;

    private static readonly byte[] Savings = "100"u8.ToArray();

    private readonly Commands _kv = new(ring.Cluster[0].Url);

    public void Dispose() => _kv.Dispose();

    /// <summary>
    /// Without a view, the first page would lack transfers whose receipts the last one has. One renamed account would
    /// be saved twice, and the other not at all.
    /// </summary>
    [Fact]
    public async Task A_bank_that_is_saved_amid_transfers_adds_up_in_another_ring()
    {
        var bank = await Open("saved-bank/");
        await Apply(Create("saved-bank/a-old"), Create("saved-bank/z-old"));
        await using var load = new BankLoad(bank, ring.Clients, clients: 3);
        await load.WaitForProgress(transfers: 10);
        var before = load.Ledger.Acknowledged;
        using var wire = new Tripwire([ring.Cluster[0]], InSecondPage);

        var saving = _kv.Succeed($"snapshot save place --prefix {bank.Prefix} --url {wire.Urls} --timeout 3m");
        if (await Task.WhenAny(wire.Tripped, saving) == saving)
            Assert.Fail($"The save was not held up: {await saving}");
        await Apply(Remove("saved-bank/a-old"), Create("saved-bank/z-new"));
        await Apply(Remove("saved-bank/z-old"), Create("saved-bank/a-new"));
        await load.WaitForProgress(transfers: 20);
        wire.Cut();
        await saving;
        await load.StopAndCheck();

        using var other = await Cluster.Start(1);
        using var restored = new RawClient(other[0].Url);
        Assert.DoesNotContain("earlier release", await _kv.Succeed(
            $"snapshot restore place --url {other[0].Url} --timeout 1m"));
        Assert.Empty(before.Except(await bank.Reconcile(restored)));
        var renamed = (await restored.List("saved-bank/a-")).Concat(await restored.List("saved-bank/z-"));
        Assert.Equal(["saved-bank/a-old", "saved-bank/z-old"], renamed.Select(entry => (string)entry["key"]!));
    }

    [Fact, Needs(Need.ShellTools)]
    public async Task A_save_that_is_terminated_closes_its_view()
    {
        var bank = await Open("unsaved-bank/");
        using var shell = new Shell(ring.Cluster[0].Url);
        using var wire = new Tripwire([ring.Cluster[0]], InSecondPage);
        using var save = shell.Start(
            $"exec akka-kv snapshot save place --prefix {bank.Prefix} --url {wire.Urls} --timeout 3m");
        await wire.Tripped.WaitAsync(Shell.Limit);

        save.Send(Signal.Terminate);
        await save.WaitForExit(Shell.Limit);

        Assert.Contains("Terminated.", save.Output);
        await Eventually.Holds(() => wire.HasSeenViewClosed, "the view is closed");
    }

    private static object Create(string key) => new { op = "put", key, value = Savings, ifNoneMatch = "*" };

    private static object Remove(string key) => new { op = "delete", key, ifValue = Savings };

    private async Task<Bank> Open(string prefix)
    {
        var (bank, value) = (new Bank(prefix, Accounts: 25), new string('v', 300));
        var ballast = Enumerable.Range(0, 2500)
            .Select(i => $$"""{"key":"{{bank.KeyOf(i % bank.Accounts)}}-{{i}}","value":"{{value}}"}""" + "\n");
        (await _kv.Pipe(Encoding.UTF8.GetBytes(string.Concat(ballast)), "import --timeout 1m")).With(0);
        await bank.Open(ring.Clients[0]);
        return bank;
    }

    /// <summary>A 412 follows an attempt with an unknown outcome that has applied.</summary>
    private async Task Apply(params object[] operations)
    {
        var answer = await Eventually.Holds(
            () => ring.Clients[1].Transact(operations), sent => !sent.IsUnserved, "a transaction", Eventually.Patience);
        Assert.True((int?)answer.Status is 200 or 412, $"{answer}");
    }
}
