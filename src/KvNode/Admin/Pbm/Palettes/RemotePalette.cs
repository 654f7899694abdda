using System.CommandLine;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>The palette <c>remote</c>.</summary>
internal static class RemotePalette
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <param name="connections">A <see cref="RemoteConnections"/>.</param>
    public static Command Create(IActorRef connections) => new("remote", "The node's connections to its peers")
    {
        new NodeCommand("show", "Lists the connections", async (_, end) => new Answer(
            await connections.Ask<string>(new RemoteConnections.Show(), Timeout, end))).ForMonitors(),
    };
}
