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

/// <summary>A page of a listing, whose answer has the entries. It may be out of date.</summary>
/// <param name="Prefix">Ends with a slash.</param>
/// <param name="After">Empty = from the start.</param>
internal sealed record ListEntries(string Prefix, string After, int Limit) : Request;

/// <summary>A write that applies only if the key has this version. Its answer has the new one.</summary>
internal sealed record PutIfVersion(Put Put, long Version) : Request;

internal sealed record DeleteIfVersion(string Key, long Version) : Request;

/// <summary>One read-only transaction. Succeeds only if all keys have a value.</summary>
internal sealed record ReadAccounts(IReadOnlyList<string> Keys) : Request;

/// <summary>One transaction that stores the balances, if all accounts still have their versions.</summary>
internal sealed record WriteAccounts(IReadOnlyList<Account> Accounts) : Request;

/// <summary>One transaction that moves an amount with two adds, unless that overdraws the first account.</summary>
internal sealed record AddToAccounts(string From, string To, int Amount) : Request;
