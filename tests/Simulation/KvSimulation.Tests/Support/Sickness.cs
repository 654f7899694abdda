namespace KvSimulation.Tests.Support;

/// <summary>In which way a node is sick, as <see cref="SlowNodes.SickReplicaTests"/> make it.</summary>
public enum Sickness
{
    /// <summary>As after SIGSTOP.</summary>
    Stopped,

    /// <summary>Every write takes 200 ms there, reads are as fast as ever.</summary>
    SlowDisk,

    /// <summary>All that it hears and says comes 100 ms late.</summary>
    SlowBothWays,

    /// <summary>What it hears comes 200 ms late.</summary>
    SlowToHear,

    /// <summary>What it says comes 200 ms late.</summary>
    SlowToSpeak,
}
