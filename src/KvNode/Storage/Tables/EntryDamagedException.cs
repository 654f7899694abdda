namespace KvNode.Storage;

/// <summary>The row of one key is damaged; all other rows may be fine.</summary>
/// <param name="key">The row's key; null when that, too, is unreadable.</param>
/// <param name="message">Which table, and what is wrong with the row.</param>
public sealed class EntryDamagedException(Key? key, string message) : EntryTableException(message)
{
    /// <summary>What a replica answers. It names no key, since it travels on in other nodes' messages.</summary>
    internal const string ForAsker = "the row of this key is damaged or lost; overwrite the key to repair it";

    public Key? Key => key;
}
