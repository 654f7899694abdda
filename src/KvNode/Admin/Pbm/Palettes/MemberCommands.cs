using System.CommandLine;
using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvNode.Membership;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>
/// The commands of the palette <c>kv</c> that change the members or the number of copies. Each asks the
/// <see cref="MoveGuards"/>, and returns once the change is saved; the data moves afterwards.
/// </summary>
internal sealed class MemberCommands(MoveSources sources)
{
    private readonly Argument<string[]> _joiners =
        Addresses.Argument("address", "host:remote-port of each new node", ArgumentArity.OneOrMore);

    private readonly Argument<string[]> _leavers =
        Addresses.Argument("address", "host:remote-port of each node [default: this one]", ArgumentArity.ZeroOrMore);

    private readonly Argument<string[]> _dead =
        Addresses.Argument("address", "host:remote-port of the dead node", ArgumentArity.ExactlyOne);

    private readonly Argument<string[]> _old =
        Addresses.Argument("old", "the node to replace; declared dead if unreachable", ArgumentArity.ExactlyOne);

    private readonly Argument<string[]> _new =
        Addresses.Argument("new", "host:remote-port of the new node", ArgumentArity.ExactlyOne);

    private readonly Argument<int> _copies = CopyCounts.Argument("count", "a number, or all for a copy on every node");

    private readonly Option<bool> _force = new("--force")
    {
        Description = "declare the node dead even if the ring may split or writes may be lost",
        Arity = ArgumentArity.Zero,
    };

    public Command[] Create() =>
    [
        new NodeCommand("join", "Adds nodes to the ring, and moves their share to them", JoinAsync) { _joiners },
        new NodeCommand("leave", "Takes nodes out of the ring after moving their data", LeaveAsync) { _leavers },
        new NodeCommand("remove", "Permanently removes a dead node from the ring", RemoveAsync) { _dead, _force },
        new NodeCommand("replace", "Replaces one node with another in one move", ReplaceAsync) { _old, _new, _force },
        new NodeCommand("copies", "Changes the number of copies of each key, and moves the data",
            (given, end) => ChangeAsync([], [], (_, _) => new SetCopies(given.GetRequiredValue(_copies)), end))
            { _copies },
        new NodeCommand("cancel", "Cancels the changes that are still in the copying stage",
            (_, end) => ChangeAsync([], [], (guards, _) => Unless(guards.WhyNotCancel(), new CancelMove()), end)),
    ];

    private Task<Answer> JoinAsync(ParseResult given, CancellationToken end)
    {
        var nodes = given.GetRequiredValue(_joiners);
        return ChangeAsync(nodes, [], (_, _) => new Together([.. nodes.Select(node => new TakeIn(node))]), end);
    }

    private Task<Answer> LeaveAsync(ParseResult given, CancellationToken end)
    {
        var nodes = given.GetValue(_leavers) is { Length: > 0 } named ? named : [sources.Self.Address];
        return ChangeAsync([], nodes, Decide, end);

        RingChange Decide(MoveGuards guards, ClusterReport _)
        {
            var change = new Together([.. nodes.Select(node => Unless(guards.WhyNotLeave(node), new TakeOut(node)))]);
            return Unless(guards.WhyNotShrink(sources.Preview(sources.Ring.State!, change)), change);
        }
    }

    private Task<Answer> RemoveAsync(ParseResult given, CancellationToken end)
    {
        var node = given.GetRequiredValue(_dead)[0];
        return ChangeAsync([], [node], (guards, _) =>
            Unless(guards.WhyNotRemove(node, given.GetValue(_force)), new DeclareDead(node)), end);
    }

    private Task<Answer> ReplaceAsync(ParseResult given, CancellationToken end)
    {
        var (old, successor) = (given.GetRequiredValue(_old)[0], given.GetRequiredValue(_new)[0]);
        return ChangeAsync([successor], [old], Decide, end);

        RingChange Decide(MoveGuards guards, ClusterReport cluster) => Unless(
            guards.WhyNotReplace(old, successor, given.GetValue(_force)),
            new ReplaceNode(old, successor, IsDead: cluster.ReportOf(old) is null));
    }

    private async Task<Answer> ChangeAsync(
        string[] coming, string[] going, Func<MoveGuards, ClusterReport, RingChange> decide, CancellationToken end)
    {
        var joiners = await sources.ProbeAsync(coming, end);
        var cluster = await sources.DescribeAsync(end);
        var ring = sources.Ring;
        var settings = sources.ReplicationSettings;
        var guards = sources.GuardsOf(ring, cluster, settings.ConfiguredCopies);
        var change = decide(guards, cluster);
        var after = sources.Preview(ring.State!, change);
        await sources.ChangeAsync(new GuardedChange(ring, change, DecideAgain), end);

        var notes = new MoveNotes(ring.State!, after, cluster, settings.DefaultFrom);
        var losses = going.Where(node => after.Find(node) is { IsDead: true }).Select(guards.OnRemoval);
        var warnings = losses.OfType<string>().Concat(notes.Warnings(joiners))
            .Concat(ZoneNotes.OfChange(after, cluster.ZonesByNode(joiners.Values)));
        return new Answer(MoveTables.Change(notes.Effects([.. coming, .. going]), warnings, after));

        RingChange DecideAgain(HashRing changed)
        {
            try
            {
                return decide(sources.GuardsOf(changed, cluster, settings.ConfiguredCopies), cluster);
            }
            catch (CommandFailedException refusal)
            {
                throw new InvalidOperationException(refusal.Message, refusal);
            }
        }
    }

    private static RingChange Unless(string? refusal, RingChange change) =>
        refusal is null ? change : throw new CommandFailedException(refusal);
}
