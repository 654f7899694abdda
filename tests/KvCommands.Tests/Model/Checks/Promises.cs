namespace KvCommands.Tests.Model.Checks;

/// <summary>What the manual promises, as a failure names it.</summary>
internal static class Promises
{
    public const string BackupIsCurrent = "A snapshot or point holds the writes of its time";
    public const string BackupIsWhole = "A snapshot or point splits no transaction";
    public const string SaveIsStored = "A save that prints an id has stored that snapshot";
    public const string Retention = "Pruning keeps what the limits keep";
    public const string Probe = "The probe passes only while a recent point can be restored";
    public const string StoreClock = "A store's clock changes no result";
    public const string HistoryIsTrue = "History lists what the key has been, newest first";
    public const string UndoAt = "Reverting to 'undo at' brings back what the change replaced";
    public const string PrefixHistory = "The history of a prefix has each point with changes";
    public const string Choice = "A command uses the point with exactly its time, or else the newest before it";
    public const string RevertIsComplete = "A revert that exits with 0 has returned its keys to the point";
    public const string RevertIsWhole = "A revert that exits with 0 has split no transaction";
    public const string RevertSpares = "A revert leaves other prefixes, and values that expire";
    public const string RestoreIsComplete = "A restore that exits with 0 has written its snapshot or point";
    public const string ClientsValueStays = "Only --overwrite replaces a client's value, and nothing is deleted";
    public const string CopyIsCurrent = "A copy that exits with 0 holds the source's entries";
    public const string CopyIsWhole = "A copy that exits with 0 has split no transaction";
    public const string ExportIsCurrent = "An export that exits with 0 holds the ring's entries";
    public const string ExportIsWhole = "An export that exits with 0 has split no transaction";
    public const string FollowerRuns = "A follower outlasts every fault, and then marks points again";
    public const string LastPoint = "A follower's last point has all writes from before the stop";
    public const string WritesAreWhole = "A restore or copy that exits with 0 has split no transaction of its ring";
    public const string Recovery = "Without faults and clients, a command succeeds";
}
