namespace KvSimulation.Plans;

/// <summary>What happens to the members of a ring. The steps from <see cref="Remove"/> on destroy data.</summary>
internal enum MemberStep
{
    /// <summary>A spare machine starts with <c>kv.ring.join</c>.</summary>
    Join,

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
}
