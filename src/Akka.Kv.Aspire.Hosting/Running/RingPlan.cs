using System.Diagnostics;
using Akka.Kv.Testing;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>The folders, ports and commands of a ring's nodes.</summary>
/// <param name="temporary">A folder that is deleted at the end of the run.</param>
internal sealed class RingPlan(AkkaKvResource ring, int count, string temporary, Telemetry? telemetry)
{
    private int[]? _members;

    public ProcessStartInfo CommandFor(NodeResource node)
    {
        var assembly = PackagedNode.Find();
        if (!File.Exists(assembly))
        {
            throw new InvalidOperationException(
                $"The node's program is missing: {assembly}. Reference Akka.Kv.Aspire.Hosting from the AppHost "
                + "without excluding its build assets.");
        }

        var folder = ring.DataFolder ?? temporary;
        _members ??= Ports.OfMembers(folder, count);
        var command = NodeLaunch.Command(assembly, NodeSettings.Of(ring, node, _members, telemetry?.Url));
        // Not by the resource's name, so that a renamed ring finds its data.
        command.WorkingDirectory = Directory.CreateDirectory(Path.Combine(folder, $"node{node.Index + 1}")).FullName;
        telemetry?.AddTo(command.Environment, Path.Combine(temporary, $"{node.Name}.pem"));
        return command;
    }
}
