using System.Text.Json;
using System.Text.Json.Nodes;
using KvTesting.Load;

namespace KvTesting.Banking;

/// <summary>
/// Accounts whose sum only half a transaction can change. It keeps no state, so it can also examine a restored ring.
/// </summary>
/// <param name="Prefix">The prefix of all its keys.</param>
/// <param name="Accounts">2 to 128, since an audit is one transaction.</param>
public sealed record Bank(string Prefix, int Accounts)
{
    public const int OpeningBalance = 1_000;

    /// <summary>Whether each transfer also puts a key of its own, which shows that it has applied.</summary>
    public bool KeepsReceipts { get; init; } = true;

    private string Receipts => $"{Prefix}receipt/";

    private IEnumerable<int> Numbers => Enumerable.Range(0, Accounts);

    public string KeyOf(int account) => $"{Prefix}account/{account:000}";

    /// <summary>Conditionally, so that an attempt with an unknown outcome cannot reset the accounts later.</summary>
    public async Task Open(RawClient node)
    {
        var puts = Numbers.Select(number =>
            new { op = "put", key = KeyOf(number), value = Encode(OpeningBalance), ifNoneMatch = "*" });
        var answer = await Eventually.Holds(
            () => node.Transact(puts), open => !open.IsUnserved, "the bank opens", Eventually.Patience);
        Assert.True((int?)answer.Status is 200 or 412, $"{answer}");
    }

    /// <summary>Reads both accounts, and writes them unless they have changed. It makes one attempt.</summary>
    /// <returns>The answer to the write; null if the read was not served.</returns>
    public async Task<Answer?> Send(RawClient node, Transfer transfer)
    {
        if (await Read(node, [transfer.From, transfer.To]) is not [var payer, var payee])
            return null;

        var answer = await node.Transact([Put(transfer.From, payer), Put(transfer.To, payee), .. ReceiptOf(transfer)]);

        Assert.True((int?)answer.Status is 200 or 412 || answer.IsUnserved, $"{answer}");
        return answer;

        object Put(int number, Account account) => new
        {
            op = "put",
            key = KeyOf(number),
            value = Encode(account.Balance + transfer.EffectOn(number)),
            ifMatch = account.Version,
        };
    }

    /// <summary>Transfers with two adds, unless that overdraws the payer. It makes one attempt.</summary>
    public async Task<Answer> SendAsAdds(RawClient node, Transfer transfer)
    {
        var debit = new { op = "add", key = KeyOf(transfer.From), by = -transfer.Amount, min = 0 };
        var credit = new { op = "add", key = KeyOf(transfer.To), by = transfer.Amount };

        var answer = await node.Transact([debit, credit, .. ReceiptOf(transfer)]);

        Assert.True((int?)answer.Status is 200 or 409 || answer.IsUnserved, $"{answer}");
        return answer;
    }

    /// <summary>Reads all accounts in one transaction, and fails the test unless they add up.</summary>
    /// <returns>Null if the read was not served.</returns>
    public async Task<Account[]?> Audit(RawClient node)
    {
        var accounts = await Read(node, Numbers);
        if (accounts is not null && accounts.Sum(account => account.Balance) != Accounts * OpeningBalance)
            Assert.Fail($"an audit does not add up: {string.Join(", ", accounts.Select(account => account.Balance))}");
        return accounts;
    }

    /// <summary>
    /// Fails the test unless the balances are exactly what the receipts say. No client may be at work.
    /// </summary>
    /// <returns>The transfers that have applied.</returns>
    public async Task<IReadOnlyList<Transfer>> Reconcile(RawClient node)
    {
        // A transfer with an unknown outcome may still apply. Equal audits show that none did during the listing.
        while (true)
        {
            var accounts = await AwaitAudit(node);
            var applied = (await node.List(Receipts)).ConvertAll(Decode<Transfer>);
            var afterwards = await AwaitAudit(node);
            if (!accounts.SequenceEqual(afterwards))
                continue;
            Assert.Equal(
                Numbers.Select(number => OpeningBalance + applied.Sum(transfer => transfer.EffectOn(number))),
                accounts.Select(account => account.Balance));
            return applied;
        }
    }

    private static byte[] Encode<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value);

    private static T Decode<T>(JsonNode entry) =>
        JsonSerializer.Deserialize<T>(Convert.FromBase64String((string)entry["value"]!))!;

    /// <summary>It has no condition, which would hide it if the ring applied an add twice.</summary>
    private object[] ReceiptOf(Transfer transfer) =>
        KeepsReceipts ? [new { op = "put", key = Receipts + transfer.Id, value = Encode(transfer) }] : [];

    private async Task<Account[]> AwaitAudit(RawClient node) =>
        (await Eventually.Holds(() => Audit(node), read => read is not null, "an audit", Eventually.Patience))!;

    private async Task<Account[]?> Read(RawClient node, IEnumerable<int> numbers)
    {
        var answer = await node.Transact(numbers.Select(number => new { op = "get", key = KeyOf(number) }));
        if (answer.IsUnserved)
            return null;
        Assert.True(answer.IsSuccess, $"{answer}");
        var results = JsonNode.Parse(answer.Body)!["results"]!.AsArray();
        Assert.True(results.All(result => (int)result!["status"]! == 200), $"an account is missing: {answer}");
        return [.. results.Select(result => new Account(Decode<int>(result!), (string)result!["version"]!))];
    }
}
