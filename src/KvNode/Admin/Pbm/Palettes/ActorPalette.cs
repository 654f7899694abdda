using System.CommandLine;
using System.Text;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>The palette <c>actor</c>.</summary>
internal sealed class ActorPalette(ActorSystem system)
{
    private readonly Operand _start = new("path", "root of the tree [default: /user]", false, "--start", "-s", "-S");
    private readonly Option<uint?> _depth =
        new("--depth", "-d", "-D") { Description = "number of levels to show [default: all]", HelpName = "number" };

    public Command Create() => new("actor", "The node's actors")
    {
        new NodeCommand("hierarchy", "Shows the actor tree", (given, _) =>
            Task.FromResult(new Answer(Draw(_start.In(given) ?? "/user", given.GetValue(_depth) ?? uint.MaxValue))))
            { _start, _depth }.ForMonitors(),
    };

    private string Draw(string start, uint generations)
    {
        var provider = ((ExtendedActorSystem)system).Provider;
        var path = start.StartsWith('/') ? provider.RootPath.Address + start : start;
        if (provider.ResolveActorRef(path) is not ActorRefWithCell { IsTerminated: false } actor)
            throw new CommandFailedException($"this node has no actor {start}");
        var lines = new StringBuilder(actor.Path.ToString());
        AddChildren(lines, actor, "", generations);
        return lines.ToString();
    }

    private static void AddChildren(StringBuilder lines, ActorRefWithCell parent, string indent, uint generations)
    {
        if (generations == 0)
            return;
        var children = parent.Children.OfType<ActorRefWithCell>()
            .OrderBy(child => child.Path.Name, StringComparer.Ordinal).ToList();
        foreach (var child in children)
        {
            var isLast = ReferenceEquals(child, children[^1]);
            lines.Append('\n').Append(indent).Append(isLast ? "└─ " : "├─ ").Append(child.Path.Name);
            AddChildren(lines, child, indent + (isLast ? "   " : "│  "), generations - 1);
        }
    }
}
