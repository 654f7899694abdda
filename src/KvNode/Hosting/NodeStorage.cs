using System.Reflection;
using System.Runtime.ExceptionServices;
using Akka.Persistence;
using KvNode.History;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Migration;
using KvNode.Remoting;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Ring;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Storage.Postgres;
using KvNode.Storage.Rocks;
using KvNode.Storage.Space;
using KvNode.Storage.State;

namespace KvNode.Hosting;

/// <summary>Opens the storage that the configuration names.</summary>
internal static class NodeStorage
{
    /// <exception cref="IOException">It cannot be opened, or another node uses it.</exception>
    public static INodeStorage Open(NodeSettings settings) =>
        settings.Database.Class is { } type ? Make(type, settings) : new FolderStorage(settings);

    /// <summary>Migrates the data of a former release, opens the entry table, and replays the journal.</summary>
    /// <exception cref="IOException">The data is unusable, a peer still runs that release, or the table cannot keep
    /// what the ring needs.</exception>
    public static async Task<LocalReplica> RecoverAsync(
        NodeContext node, StorageSettings settings, INodeStorage storage, HistoryStartup past, RingState ring)
    {
        past.CheckDatabase(ring);
        var table = await OpenTableAsync(node, settings, storage, ring);
        // A node that is about to join gets the next ordinal.
        var ordinal = ring.Find(node.Remoting.Address)?.Ordinal ?? ring.Nodes.Length;
        var store = await ReplicaStartup.RecoverAsync(
            node, settings with { FlushHeadStart = FlushTurns.HeadStartOf(ordinal) }, table, storage.SyncJournal,
            Examine(past, table, ring));
        // Other storage keeps its entries on disks that the node cannot see.
        if (storage is FolderStorage files && table is RocksTable rocks)
        {
            var disk = new DataDisk(files.Folder.Files);
            store.Space.Monitor = node.System.ActorOf(
                SpaceMonitor.Props(node.Status, store.Space, disk, rocks, settings.MinFreeSpace), SpaceMonitor.Name);
        }

        return store;
    }

    private static JournalProgress Examine(HistoryStartup past, IEntryTable table, RingState ring)
    {
        try
        {
            return ring.Allows(RingLevel.Conditions) && !table.KeepsTags
                ? throw new IOException(RingGate.LacksTags)
                : past.Examine(table, ring);
        }
        catch
        {
            table.Dispose();
            throw;
        }
    }

    private static async Task<IEntryTable> OpenTableAsync(
        NodeContext node, StorageSettings settings, INodeStorage storage, RingState ring)
    {
        if (storage is not FolderStorage files)
            return await MigrationStartup.OpenTableAsync(node, settings, storage, folder: null, hasFormerFiles: false);

        files.Log = node.System.Log;
        if (files.Folder.IsFormer)
        {
            var peers = HashRing.Of(ring).Nodes.Select(member => member.Address).Except([node.Remoting.Address]);
            await RemotingStartup.RefuseFormerPeersAsync(node.System, peers, node.Time);
        }
        else if (files.SchemaLock is null)
        {
            // Start the journal plugin now, so that its database opens in parallel with the state.
            Persistence.Instance.Apply(node.System).JournalFor(null);
        }

        var table = await MigrationStartup.OpenTableAsync(node, settings, storage, files.Folder, files.HasFormerFiles);
        if (files.SchemaLock is { } schema)
            node.System.ActorOf(PostgresMonitor.Props(node, schema), PostgresMonitor.Name);
        return table;
    }

    private static INodeStorage Make(Type type, NodeSettings settings)
    {
        try
        {
            return (INodeStorage)Activator.CreateInstance(type, settings)!;
        }
        catch (TargetInvocationException wrapper) when (wrapper.InnerException is { } cause)
        {
            ExceptionDispatchInfo.Throw(cause);
            throw;
        }
    }
}
