using System.Reflection;
using System.Runtime.ExceptionServices;
using Akka.Persistence;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Remoting;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Takeover;

namespace KvNode.Hosting;

/// <summary>Opens the storage that the configuration names.</summary>
internal static class NodeStorage
{
    /// <exception cref="IOException">It cannot be opened, or another node uses it.</exception>
    public static INodeStorage Open(NodeSettings settings) =>
        settings.Database.Class is { } type ? Make(type, settings) : new FolderStorage(settings);

    /// <summary>Opens the entry table, after taking over what a former release has stored.</summary>
    /// <exception cref="IOException">The table is unusable, or a peer still runs that release.</exception>
    public static async Task<IEntryTable> OpenTableAsync(
        NodeContext node, StorageSettings settings, INodeStorage storage, PeerTable peers)
    {
        if (storage is not FolderStorage files)
            return await TakeoverStartup.OpenTableAsync(node, settings, storage, folder: null, hasFormerFiles: false);

        files.Log = node.System.Log;
        if (files.Folder.IsFormer)
        {
            await RemotingStartup.RefuseFormerPeersAsync(
                node.System, peers.Others.Select(peer => peer.Member.Address), node.Time);
        }
        else
        {
            // Start the journal plugin now, so that its database opens in parallel with the state.
            Persistence.Instance.Apply(node.System).JournalFor(null);
        }

        return await TakeoverStartup.OpenTableAsync(node, settings, storage, files.Folder, files.HasFormerFiles);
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
