using KvNode.Storage;
using KvNode.Storage.Journals;

namespace KvNode.Replica.Journaling;

/// <summary>Syncs whichever journal the node has. Flushes, saves and the syncer take turns.</summary>
/// <param name="syncCustomJournal">See <see cref="INodeStorage.SyncJournal"/>.</param>
internal sealed class JournalSync(IJournalStore? store, Action syncCustomJournal)
{
    private readonly Lock _turn = new();

    /// <summary>After a failed sync, the success of another one would prove nothing, whoever asks for it.</summary>
    private SyncFailedException? _failure;

    /// <exception cref="IOException">Some commits may not be durable.</exception>
    public void Run()
    {
        lock (_turn)
        {
            if (_failure is not null)
                throw new SyncFailedException(_failure.Message);
            try
            {
                syncCustomJournal();
                store?.Sync();
            }
            catch (SyncFailedException e)
            {
                _failure = e;
                throw;
            }
        }
    }

    /// <returns>False if the database may have lost commits before it was synced.</returns>
    /// <inheritdoc cref="Run" path="/exception"/>
    public bool RunAndCheck()
    {
        Run();
        return store?.HasAllCommits() != false;
    }
}
