namespace KvSimulation.Leases;

internal enum InterruptionKind
{
    /// <summary>Messages to the nodes are held up, so their reads end late.</summary>
    HeldLinks,

    /// <summary>The processes stop, and their clocks run on, as on a machine that sleeps.</summary>
    Pause,

    /// <summary>The monotonic clocks and the timers stand still too. The wall clocks resume right.</summary>
    Suspension,

    /// <summary>As a suspension, but the wall clocks stand still too, and are corrected later.</summary>
    Standstill,
}
