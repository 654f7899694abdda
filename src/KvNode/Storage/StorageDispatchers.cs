namespace KvNode.Storage;

/// <summary>The dispatchers of actors that block their thread.</summary>
internal static class StorageDispatchers
{
    /// <summary>For actors that wait for a disk or a server: each gets a thread.</summary>
    public const string Blocking = "akka.actor.storage-dispatcher";

    /// <summary>For blocking actors that no request waits for. Their threads have a lower priority.</summary>
    public const string Background = "akka.actor.background-dispatcher";

    /// <summary>For the first row loader.</summary>
    public const string Lookup = "akka.actor.lookup-dispatcher";
}
