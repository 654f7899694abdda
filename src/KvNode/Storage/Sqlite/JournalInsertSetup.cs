using Akka.Actor.Setup;
using LinqToDB;

namespace KvNode.Storage.Sqlite;

/// <summary>Tells the <see cref="SqlJournal"/> that its database is SQLite, and how to open it.</summary>
internal sealed class JournalInsertSetup(DataOptions options) : Setup
{
    public DataOptions Options => options;
}
