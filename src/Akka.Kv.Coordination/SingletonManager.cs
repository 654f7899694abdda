using Akka.Actor;

namespace Akka.Kv.Coordination;

/// <summary>
/// The ClusterSingletonManager that a lease belongs to. It releases as soon as it ceases to be the oldest, while its
/// singleton runs on, for seconds if the member is leaving. Another side of a split brain must not start meanwhile.
/// </summary>
internal sealed class SingletonManager(ExtendedActorSystem system, ActorPath path)
{
    /// <returns>Null unless the lease has the name that a manager gives it, which ends with its path.</returns>
    public static SingletonManager? Of(ExtendedActorSystem system, string leaseName)
    {
        var prefix = $"{system.Name}-singleton-";
        return leaseName.StartsWith(prefix, StringComparison.Ordinal)
            && ActorPath.TryParse(leaseName[prefix.Length..], out var path)
                ? new(system, path)
                : null;
    }

    /// <summary>Completes when the singleton that runs now has stopped; at once if there is none.</summary>
    public Task SingletonStopped()
    {
        var children = system.Provider.ResolveActorRef(path) is ActorRefWithCell manager ? manager.Children : [];
        // Its own helper has a generated name.
        return Task.WhenAll(children.Where(child => child.Path.Name[0] != '$').Select(child => child.WatchAsync()));
    }
}
