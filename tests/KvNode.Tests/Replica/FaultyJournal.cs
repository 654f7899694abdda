using System.Collections.Immutable;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace KvNode.Tests.Replica;

/// <summary>A journal in memory that stalls and fails as the test's <see cref="JournalFaults"/> say.</summary>
public sealed class FaultyJournal : MemoryJournal
{
    private readonly JournalFaults _faults = JournalFaults.Of(Context.System);

    public static Config Config { get; } = ConfigurationFactory.ParseString(
        """
        akka.persistence.journal {
          plugin = "akka.persistence.journal.faulty"
          faulty {
            class = "KvNode.Tests.Replica.FaultyJournal, KvNode.Tests"
            circuit-breaker.reset-timeout = 100ms
          }
        }
        """).WithFallback(TestConfig.LocalInMemory);

    public override async Task<long> ReadHighestSequenceNrAsync(
        string persistenceId, long fromSequenceNr, CancellationToken cancellationToken)
    {
        await _faults.Read();
        return await base.ReadHighestSequenceNrAsync(persistenceId, fromSequenceNr, cancellationToken);
    }

    protected override async Task<IImmutableList<Exception?>?> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        var writes = messages.ToList();
        if (_faults.TakeLanding() is { } landing)
        {
            // The commit goes on in the database after its caller has given up.
            _faults.Late = () => base.WriteMessagesAsync(writes, CancellationToken.None);
            if (landing == Landing.BeforeTheReplay)
                await _faults.LandLateCommit();
            throw new IOException("the commit has timed out");
        }

        await _faults.Write();
        // As in PostgreSQL, an event waits for the open commit that has its number, and then collides with it.
        if (await _faults.LandLateCommit())
            throw new IOException("the event's number is taken");
        return await base.WriteMessagesAsync(writes, cancellationToken);
    }
}
