using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence;
using Akka.TestKit;
using KvNode.Storage.Journals;
using KvNode.Storage.Sqlite;
using KvTesting.Platform;
using Microsoft.Data.Sqlite;

namespace KvNode.Tests.Storage.Journals;

/// <summary>The plugin replays what the prepared INSERT has written, so both must write the same rows.</summary>
public sealed class SqlJournalTests : ActorTest
{
    private const string Plugin = "class = \"Akka.Persistence.Sql.Journal.SqlWriteJournal, Akka.Persistence.Sql\"";

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-journal-").FullName;
    private readonly List<ActorSystem> _systems = [];

    [Theory]
    [InlineData("", "journal")]
    [InlineData("default.journal { table-name = log, use-writer-uuid-column = off, columns.message = order }", "log")]
    public void Its_rows_are_those_of_the_plugin(string config, string table)
    {
        Persist(Recover(Start("own.db", config)), "a", "b");
        Persist(Recover(Start("plugin.db", $"{Plugin}\n{config}")), "a", "b");

        Assert.Equal(2, Rows("own.db", table).Count);
        Assert.Equal(Rows("plugin.db", table), Rows("own.db", table));
    }

    [Fact]
    public void It_takes_turns_with_the_plugin_on_one_file()
    {
        Persist(Recover(Start("journal.db")), "a");
        Persist(Recover(Start("journal.db", Plugin), "a"), "b");
        Persist(Recover(Start("journal.db"), "a", "b"), "c");

        Recover(Start("journal.db", Plugin), "a", "b", "c");
    }

    [Fact]
    public void The_log_of_a_killed_process_is_merged_before_recovery()
    {
        Persist(Recover(Start("live.db")), "a");
        var (live, killed) = (Path.Combine(_folder, "live.db"), Path.Combine(_folder, "killed.db"));
        File.Copy(live, killed);
        File.Copy(live + "-wal", killed + "-wal");

        JournalFile.Prepare(killed, isSynced: true);

        Assert.False(File.Exists(killed + "-wal"));
        Assert.Single(Rows("killed.db", "journal"));
    }

    [Fact]
    public void A_write_that_fails_halfway_leaves_no_event_and_the_next_one_succeeds()
    {
        var system = Start("journal.db");
        var writer = Recover(system);
        using var file = Open("journal.db");
        file.Execute(
            "CREATE TRIGGER fault BEFORE INSERT ON journal WHEN NEW.sequence_number = 2 "
            + "BEGIN SELECT RAISE(ABORT, 'no second event'); END");

        writer.Tell(new object[] { "a", "b" });

        Assert.Contains("no second event", ExpectMsg<Status.Failure>().Cause.Message);
        Persist(Recover(system), "c");
        Recover(system, "c");
    }

    [Fact]
    public void An_event_that_cannot_be_serialized_is_rejected()
    {
        var system = Start("journal.db");

        Recover(system).Tell(new object[] { new Unreadable() });

        ExpectMsg("rejected 1");
        Assert.Empty(Rows("journal.db", "journal"));
    }

    [Fact]
    public void A_recovery_waits_for_a_write_that_hangs()
    {
        var system = Start("journal.db");
        var writer = Recover(system);
        using var file = Open("journal.db");
        file.Execute("BEGIN IMMEDIATE");
        writer.Tell(new object[] { "late" });
        writer.Tell("the journal has the write");
        ExpectMsg("the journal has the write");

        var successor = CreateTestProbe();
        system.ActorOf(Props.Create<EventWriter>(successor.Ref));
        successor.ExpectNoMsg(TimeSpan.FromMilliseconds(200));
        file.Execute("COMMIT");

        ExpectRecovery(successor, ["late"]);
    }

    protected override void AfterAll()
    {
        _systems.ForEach(system => Shutdown(system, Eventually.Patience));
        foreach (var path in Directory.EnumerateFiles(_folder, "*.db"))
        {
            using var pooled = new SqliteConnection(JournalFile.ConnectionTo(path));
            SqliteConnection.ClearPool(pooled);
        }

        TestFiles.DeleteFolder(_folder);
        base.AfterAll();
    }

    private static void ExpectRecovery(TestKitBase listener, string[] events)
    {
        Assert.Equal(events, listener.ReceiveN(events.Length));
        listener.ExpectMsg<RecoveryCompleted>();
    }

    private ActorSystem Start(string file, string plugin = "")
    {
        var path = Path.Combine(_folder, file);
        JournalFile.Prepare(path, isSynced: false);
        var config = ConfigurationFactory.ParseString(
            $$"""
            akka.persistence.journal.sql {
              provider-name = SQLite.MS
              connection-string = {{ConfigLayers.Quote(JournalFile.ConnectionTo(path))}}
              {{plugin}}
            }
            """).WithFallback(TestConfig.Local);
        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(config));
        _systems.Add(ActorSystem.Create("journal", JournalSetup.AddTo(setup, config, isSynced: false, schema: null)));
        return _systems[^1];
    }

    private IActorRef Recover(ActorSystem system, params string[] events)
    {
        var writer = system.ActorOf(Props.Create<EventWriter>(TestActor));
        ExpectRecovery(this, events);
        return writer;
    }

    private void Persist(IActorRef writer, params string[] events)
    {
        foreach (var written in events)
        {
            writer.Tell(new object[] { written });
            ExpectMsg(written);
        }
    }

    private SqliteFile Open(string file) => new(Path.Combine(_folder, file), cacheBytes: 0);

    /// <summary>Each column as an SQL literal. Of those that differ between runs, only type and length.</summary>
    private List<string> Rows(string name, string table)
    {
        using var file = Open(name);
        var columns = file.Text($"SELECT group_concat(name) FROM pragma_table_info('{table}')")!.Split(',').Select(
            column => column is "created" or "writer_uuid"
                ? $"typeof({column}) || length({column})"
                : $"quote([{column}])");
        using var query = file.Prepare($"SELECT concat_ws(' ', {string.Join(", ", columns)}) FROM {table}");
        var rows = new List<string>();
        while (query.Step())
            rows.Add(query.Text(0));
        return rows;
    }

    private sealed class Unreadable
    {
        public string Text => throw new InvalidOperationException($"{this} has no text");
    }
}
