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

    /// <summary>For a journal plugin that leaves all its waiting to the writer thread.</summary>
    public const string Journal = "akka.actor.journal-dispatcher";

    /// <summary>The journal's actors share the thread of such a plugin. Any other plugin might hold them up.</summary>
    public static string OfJournal(ActorSystem system)
    {
        var config = system.Settings.Config;
        var plugin = config.GetString("akka.persistence.journal.plugin", "");
        return plugin.Length > 0 && config.GetString($"{plugin}.plugin-dispatcher", "") == Journal
            ? Journal
            : Akka.Dispatch.Dispatchers.DefaultDispatcherId;
    }
}
