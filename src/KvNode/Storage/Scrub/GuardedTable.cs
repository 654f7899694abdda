using KvNode.Storage.Tables;

namespace KvNode.Storage.Scrub;

/// <summary>
/// Wraps an entry table so that a lookup that finds nothing in a known damaged range fails, because the row may exist.
/// </summary>
internal sealed class GuardedTable(IEntryTable table, KnownDamage damage) : ForwardingTable(table)
{
    protected override IEntryReader Open(Func<IEntryReader> open) => new GuardedReader(open(), damage, Place);
}
