namespace KvNode.Ring;

/// <summary>
/// How many copies of each key the ring keeps. The number changes by a <see cref="RingMove"/>, as the members do.
/// <see cref="All"/> stands for every node.
/// </summary>
/// <param name="Current">The number that requests use.</param>
/// <param name="Former">The number before the switch while the owners catch up; else the current one.</param>
/// <param name="Step">Counts the stages that have ended; odd = switched.</param>
/// <param name="Wanted">The number once all moves are over.</param>
/// <param name="Configured">The last <c>kv.replication.default-from</c> that all members had in common.</param>
/// <param name="Turn">Counts the changes of <paramref name="Wanted"/> and <paramref name="Configured"/>.</param>
internal sealed record RingCopies(int Current, int Former, int Step, int Wanted, int Configured, int Turn)
{
    public const int All = HashRing.MaxMembers;

    /// <summary>The fewest with which a majority survives the loss of a replica.</summary>
    public const int Usual = 3;

    public bool IsSwitched => Step % 2 == 1;

    public int Switches => (Step + 1) / 2;

    /// <summary>Whether a wish has led to no known switch, as after a cancel. Each switch needs its own turn.</summary>
    public bool HasUnusedTurn => Turn > Switches;

    public static RingCopies Of(int configured) => new(configured, configured, 0, configured, configured, 0);

    /// <summary>A number as it is written in the configuration.</summary>
    public static string TextOf(int copies) => copies == All ? "all" : $"{copies}";

    public RingCopies Want(int copies) => copies == Wanted ? this : this with { Wanted = copies, Turn = Turn + 1 };

    /// <summary>Only a new value counts, so that an unchanged configuration does not undo a command.</summary>
    public RingCopies Configure(int copies) =>
        copies == Configured ? this : this with { Wanted = copies, Configured = copies, Turn = Turn + 1 };

    /// <summary>Ends the copying stage.</summary>
    public RingCopies Switch() => Wanted == Current ? this : this with { Current = Wanted, Step = Step + 1 };

    /// <summary>Takes <see cref="Switch"/> back.</summary>
    public RingCopies WithoutSwitch() => IsSwitched ? this with { Current = Former, Step = Step - 1 } : this;

    /// <summary>Ends the stage in which the owners catch up.</summary>
    public RingCopies Settle() => IsSwitched ? this with { Former = Current, Step = Step + 1 } : this;

    /// <summary>The later step and the later wish win. Of two wishes made at once, that for more copies does.</summary>
    public RingCopies Merge(RingCopies other)
    {
        var placed = (Step, Current, Former).CompareTo((other.Step, other.Current, other.Former)) >= 0 ? this : other;
        var wish = (Turn, Wanted, Configured).CompareTo((other.Turn, other.Wanted, other.Configured)) >= 0
            ? this
            : other;
        return placed with { Wanted = wish.Wanted, Configured = wish.Configured, Turn = wish.Turn };
    }
}
