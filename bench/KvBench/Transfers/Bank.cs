namespace KvBench.Transfers;

/// <summary>Accounts, and a load of transfers between them.</summary>
/// <param name="Name">The name of its row, and the prefix of its keys.</param>
/// <param name="Accounts">At most 128, which either store reads in one transaction.</param>
/// <param name="Choose">Draws the numbers of two accounts for the caller with this number.</param>
internal sealed record Bank(
    string Name, string Title, int Accounts, int Callers, Func<int, Random, (int From, int To)> Choose)
{
    private const long OpeningBalance = 1_000_000;
    private const int BusyAccounts = 10;

    public static Bank Separate { get; } =
        new("separate", "transfers, separate accounts", Accounts: 128, Callers: 64, OwnPair);

    public static Bank Busy { get; } =
        new("busy", "transfers, ten busy accounts, 16 callers", BusyAccounts, Callers: 16, AnyPair);

    public static Bank Lone { get; } = new("lone", "transfers, one caller", BusyAccounts, Callers: 1, AnyPair);

    /// <summary>Whether a transfer is one transaction with two adds, rather than a read and a write.</summary>
    private bool Adds { get; init; }

    private IEnumerable<string> Keys => Enumerable.Range(0, Accounts).Select(KeyOf);

    /// <summary>With accounts of its own, so that its audit speaks of the adds alone.</summary>
    public Bank WithAdds() => this with { Name = $"{Name}-add", Title = $"{Title}, with add", Adds = true };

    public Workload NewLoad() => new(Title, Draw) { Callers = Callers };

    public Task Open(Ring ring) =>
        Insist(ring, new Batch([.. Keys.Select(key => new Account(key, OpeningBalance).ToPut())]));

    /// <summary>Neither etcd nor an older build has adds. The trial touches no account.</summary>
    public async Task<bool> CanAddOn(Ring ring) =>
        ring is NodeRing && (await Insist(ring, new AddToAccounts($"{Name}-payer", $"{Name}-payee", 0))).IsSuccess;

    /// <exception cref="InvalidOperationException">Money was lost or made, or none has moved.</exception>
    public async Task Audit(Ring ring)
    {
        var accounts = (await Insist(ring, new ReadAccounts([.. Keys]))).Accounts;
        var sum = accounts.Sum(account => account.Balance);
        var expected = Accounts * OpeningBalance;
        if (sum != expected)
            throw new InvalidOperationException($"{ring.Name}'s {Name} accounts total {sum:N0}, not {expected:N0}");
        if (accounts.All(account => account.Balance == OpeningBalance))
            throw new InvalidOperationException($"no transfer has changed {ring.Name}'s {Name} accounts");
    }

    private static (int From, int To) OwnPair(int caller, Random random)
    {
        var side = random.Next(2);
        return (2 * caller + side, 2 * caller + 1 - side);
    }

    private static (int From, int To) AnyPair(int caller, Random random)
    {
        var from = random.Next(BusyAccounts);
        return (from, (from + random.Next(1, BusyAccounts)) % BusyAccounts);
    }

    /// <summary>A node that is cold, or was paused, may miss a deadline.</summary>
    private async Task<Answer> Insist(Ring ring, Request request)
    {
        using var client = ring.Connect(ring.Leader ?? 0);
        return await Eventually.Holds(
            () => client.Ask(request).AsTask(), answer => answer.IsSuccess || answer == Answer.NoAdd,
            $"{request.GetType().Name} on {ring.Name}'s {Name} accounts", Eventually.Patience);
    }

    private Request Draw(int caller, Random random)
    {
        var (from, to) = Choose(caller, random);
        var payer = KeyOf(from);
        var payee = KeyOf(to);
        var amount = random.Next(1, 100);
        return Adds ? new AddToAccounts(payer, payee, amount) : new Transfer(payer, payee, amount);
    }

    private string KeyOf(int account) => $"{Name}{account}";
}
