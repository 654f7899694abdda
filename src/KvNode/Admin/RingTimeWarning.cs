using KvMessages.Admin;
using KvNode.Clock;
using KvPlatform.Text;

namespace KvNode.Admin;

/// <summary>Says how far ring time is from the wall clocks. Requests work, so the verdict stays as it is.</summary>
internal static class RingTimeWarning
{
    /// <param name="lead">How far ring time is ahead of the clocks, in milliseconds; negative = behind.</param>
    /// <param name="maxDrift">In milliseconds.</param>
    public static ClusterReport AddTo(ClusterReport cluster, long lead, long maxDrift)
    {
        if (Math.Abs(lead) <= maxDrift)
            return cluster;
        var distance = Distance(Math.Abs(lead));
        return cluster.WithWarning(lead > 0
            ? $"ring time is {distance} ahead of the nodes' clocks, which have stepped back. See 'Clocks that stepped "
                + "back' in docs/operate/troubleshoot.md"
            : $"the nodes' clocks have jumped {distance} ahead, and values now expire by the new time. If the clocks "
                + $"are wrong, correct them within {JumpHold.Duration / 60_000} minutes of the jump, or those values "
                + "are lost. See 'Clocks that jumped ahead' in docs/operate/troubleshoot.md");
    }

    /// <summary>As <c>172800 s (48 h)</c>.</summary>
    private static string Distance(long milliseconds)
    {
        var seconds = (milliseconds + 500) / 1000;
        var rough = Display.Duration(TimeSpan.FromSeconds(seconds));
        return seconds < 120 ? rough : $"{seconds} s ({rough})";
    }
}
