using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>What an exchange does about one key.</summary>
/// <param name="Holders">The parties that have <paramref name="Newest"/>.</param>
/// <param name="Receivers">The parties that get it.</param>
/// <param name="Purges">The rows to remove afterwards.</param>
internal sealed record KeyRepair(
    EntryStamp Newest, Party[] Holders, Party[] Receivers, (Party Party, Version Version)[] Purges);
