using System.Runtime.Serialization;
using KvMessages;
using KvMessages.Wire;

namespace KvNode.Storage.Rocks;

/// <summary>Decodes the state's rows. RocksDB has already verified their checksums.</summary>
internal static class RocksRow
{
    /// <exception cref="EntryDamagedException">The bytes are not a valid entry.</exception>
    public static Entry Read(string place, Key key, byte[] stored)
    {
        try
        {
            return EntryCodec.Read(key, stored);
        }
        catch (SerializationException e)
        {
            throw new EntryDamagedException(
                key, $"{place}: the entry of '{key}' is damaged: {e.Message}; overwrite the key to repair it");
        }
    }
}
