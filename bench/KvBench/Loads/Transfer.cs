namespace KvBench.Loads;

/// <summary>Moves an amount between two accounts. In either store, an attempt takes two round trips.</summary>
internal sealed record Transfer(string From, string To, int Amount) : Request
{
    /// <summary>Once this has ended, a conflict abandons the transfer; null = none does.</summary>
    public Task? Until { get; init; }

    /// <summary>Reads both accounts and writes them unless they have changed; if they have, it starts over.</summary>
    public async ValueTask<Answer> Through(IStoreClient client)
    {
        for (var conflicts = 0; ; conflicts++)
        {
            var answer = await client.Ask(new ReadAccounts([From, To]));
            if (answer.Accounts is [var payer, var payee])
                answer = await client.Ask(new WriteAccounts([Add(payer, -Amount), Add(payee, Amount)]));
            if (answer != Answer.Conflict)
                return answer with { Conflicts = conflicts };
            if (Until is { IsCompleted: true })
                return answer with { Conflicts = conflicts + 1, IsAbandoned = true };
        }
    }

    private static Account Add(Account account, int amount) => account with { Balance = account.Balance + amount };
}
