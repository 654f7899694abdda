namespace Akka.Kv.Client;

/// <summary>One step towards a copy of a watched prefix.</summary>
public abstract record KvChange
{
    private KvChange()
    {
    }

    /// <summary>Start an empty copy. A <see cref="Put"/> for each key follows. It may come at any time.</summary>
    public sealed record Reset : KvChange;

    /// <summary>Store the entry. It may be one that the copy already has.</summary>
    /// <param name="Entry">The key's current entry.</param>
    public sealed record Put(KvEntry Entry) : KvChange;

    /// <summary>Remove the key, if the copy has it. For an expired value this may come minutes late.</summary>
    /// <param name="Key">The key that has no value any more.</param>
    public sealed record Delete(string Key) : KvChange;

    /// <summary>The copy is complete: use it. It follows each round of changes.</summary>
    public sealed record Synced : KvChange;
}
