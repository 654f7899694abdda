using System.Reflection;
using System.Runtime.ExceptionServices;
using KvNode.Logging;
using KvNode.Storage;
using KvPlatform;
using Microsoft.Extensions.Logging;

namespace KvNode.Hosting;

/// <summary>Opens the storage that the configuration names.</summary>
internal static class NodeStorage
{
    /// <exception cref="IOException">It cannot be opened, or another node uses it.</exception>
    public static INodeStorage Open(NodeSettings settings, ILoggerFactory loggers) =>
        settings.Database.Class is { } type
            ? Make(type, settings)
            : new FolderStorage(settings, new DirectLog(loggers, typeof(FolderStorage)));

    /// <returns>Null unless the storage needs RocksDB, and that cannot run here.</returns>
    public static string? WhyUnsupported(NodeSettings settings) =>
        settings.Database is { Class: null, IsPostgres: false }
            ? RocksLibrary.WhyUnusable(typeof(RocksDbSharp.Native).Assembly)
            : null;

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
