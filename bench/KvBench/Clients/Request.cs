namespace KvBench.Clients;

/// <summary>What a client asks of a store, whatever its protocol.</summary>
internal abstract record Request;

/// <summary>Succeeds only if the key has a value.</summary>
internal sealed record Get(string Key) : Request;

/// <summary>Succeeds only if the key has the value of this write.</summary>
internal sealed record Verify(Put Put) : Request;

/// <summary>A page of a listing, with its values. Succeeds only if it is full.</summary>
internal sealed record Page(string Prefix, string After, int Limit) : Request;

internal sealed record Put(string Key, ReadOnlyMemory<byte> Value) : Request;

/// <summary>Succeeds only if the key is as the last write of the same client left it.</summary>
internal sealed record PutIfUnchanged(Put Put) : Request;

/// <summary>Succeeds only if all its puts do. They have distinct keys.</summary>
internal sealed record Batch(IReadOnlyList<Put> Puts) : Request;

/// <summary>One read-only transaction. Succeeds only if all keys have a value.</summary>
internal sealed record ReadAccounts(IReadOnlyList<string> Keys) : Request;

/// <summary>One transaction that stores the balances, if all accounts still have their versions.</summary>
internal sealed record WriteAccounts(IReadOnlyList<Account> Accounts) : Request;

/// <summary>One transaction that moves an amount with two adds, unless that overdraws the first account.</summary>
internal sealed record AddToAccounts(string From, string To, int Amount) : Request;
