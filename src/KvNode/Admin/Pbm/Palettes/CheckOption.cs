using System.CommandLine;
using KvMessages.Admin;
using KvNode.Health;
using KvPlatform;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary><c>--check</c>: makes the exit code of a report tell the ring's verdict.</summary>
internal sealed class CheckOption : Option<bool>
{
    public CheckOption()
        : base("--check")
    {
        Description =
            $"exit with {ExitCode.Degraded} if the ring is degraded, and with {ExitCode.Unavailable} if unavailable";
        Arity = ArgumentArity.Zero;
    }

    /// <exception cref="CommandFailedException">The option is given, and the ring is not healthy.</exception>
    public void ThrowIfUnhealthy(ParseResult given, ClusterReport cluster)
    {
        if (given.GetValue(this) && RingVerdict.Of(cluster) is { Level: not HealthLevel.Healthy } verdict)
        {
            throw new CommandFailedException(
                $"the check failed: the ring is {verdict.Status}",
                verdict.Level == HealthLevel.Degraded ? ExitCode.Degraded : ExitCode.Unavailable);
        }
    }
}
