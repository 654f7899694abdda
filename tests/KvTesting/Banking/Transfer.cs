namespace KvTesting.Banking;

/// <param name="Id">Unique in its bank. It names the receipt.</param>
/// <param name="From">An account's number, counted from 0. An account may be overdrawn.</param>
public sealed record Transfer(string Id, int From, int To, int Amount)
{
    public static Transfer Draw(string id, int accounts, Random chance)
    {
        var from = chance.Next(accounts);
        return new(id, from, (from + chance.Next(1, accounts)) % accounts, chance.Next(1, 100));
    }

    /// <summary>What it adds to an account's balance.</summary>
    public int EffectOn(int account) => (account == To ? Amount : 0) - (account == From ? Amount : 0);
}

/// <summary>An account, as a transaction has read it.</summary>
public sealed record Account(int Balance, string Version);
