namespace KvSimulation.Plans;

/// <summary>What happens to the members of a ring. The steps are grouped by their <see cref="FaultKinds"/>.</summary>
internal enum MemberStep
{
    /// <summary>A spare machine starts with <c>kv.ring.join</c>.</summary>
    Join,

    /// <summary>As <see cref="Join"/>, with a member's oldest backup.</summary>
    JoinRestored,

    /// <summary>A member takes in a lone empty node, or one whose join was cancelled.</summary>
    TakeIn,

    Leave,

    /// <summary>One node comes and one goes, in one move.</summary>
    Replace,

    Cancel,

    /// <summary>A machine is gone, and is declared dead.</summary>
    Remove,

    /// <summary>As <see cref="Remove"/>, and another node comes in the same move.</summary>
    ReplaceDead,

    /// <summary>A node starts with an empty disk.</summary>
    Empty,

    /// <summary>A node starts from an old backup.</summary>
    Restore,

    /// <summary>All members get empty disks, each when the store says that it may go.</summary>
    ReplaceDisks,

    /// <summary>A member starts with an empty disk, and with a command line that names no peer.</summary>
    EmptyAlone,

    /// <summary>A member starts on a folder of an earlier ring on the same addresses.</summary>
    EarlierFolder,

    /// <summary>A member starts on a copy of another member's folder.</summary>
    OtherFolder,

    /// <summary>A member starts on an older snapshot of its own disk.</summary>
    RollBack,

    /// <summary>One member restarts with another <c>default-from</c>.</summary>
    Misconfigure,

    /// <summary>As <c>pbm kv copies</c>.</summary>
    CopiesCommand,

    /// <summary>All nodes restart with the same new <c>default-from</c>.</summary>
    CopiesSetting,

    /// <summary>A partition loses a majority of its copies, or all, and the operator accepts that.</summary>
    LoseMajority,

    /// <summary>All disks are lost, and all members restored from their backups.</summary>
    RestoreAll,

    /// <summary>As <see cref="RestoreAll"/>, but on other addresses.</summary>
    Relocate,

    /// <summary>Nodes restart with their first zones, or with other ones, and the operator applies them.</summary>
    Rezone,

    /// <summary>As <see cref="Rezone"/>, but the operator cancels the move, and then repeats it or goes back.</summary>
    CancelZones,

    /// <summary>All members of one zone start with empty disks.</summary>
    EmptyZone,
}
