using System.Collections.Concurrent;
using System.Net;
using Akka.Kv.Client.Backups;
using Akka.Kv.Client.Views;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>What the parts of a <see cref="Follower"/> share.</summary>
/// <param name="Client">It follows a ring that replaces its own.</param>
/// <param name="Chance">Returns a random number that is not negative.</param>
internal sealed record FollowContext(
    KvClient Client, RingChecks Ring, ISnapshotStore Store, FollowSettings Settings, Progress Progress,
    TimeProvider Time, Func<int> Chance)
{
    /// <summary>Runs the work that blocks beside the recording.</summary>
    public TaskScheduler Threads { get; init; } = TaskScheduler.Default;

    public SnapshotCatalog Catalog { get; } = new(Store);

    /// <summary>The ids of the snapshots in which damage was found. Their chains must end.</summary>
    public ConcurrentDictionary<string, bool> Damaged { get; } = new(StringComparer.Ordinal);

    public IAsyncEnumerable<BackupEvent> Watch(string? position, CancellationToken stop) =>
        Client.WatchForBackupAsync(Settings.Prefix, position, stop);

    public SnapshotSaver NewSaver() => new(Client, Ring, Store, Progress, Time)
    {
        ViewTimeout = Settings.ViewTimeout,
        PartLength = Settings.FileLength,
    };

    public ChainWriter NewWriter(string id) =>
        new(Store, id, $"{1 + (Chance() % 0xFFFFFF):x6}", Settings.FileLength) { Clock = Time };

    /// <summary>Whether the failure may pass by itself. A refusal of credentials or of an option cannot.</summary>
    public static bool MayPass(Exception failure) => failure switch
    {
        KvException { StatusCode: HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden } => false,
        CredentialsRefused => false,
        KvRefusedException refusal => refusal.ProblemType is "other-ring" or View.ClosedProblem,
        _ => failure is KvException or CommandFailure or IOException or InvalidDataException
            or UnauthorizedAccessException,
    };
}
