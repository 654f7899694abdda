using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace Simulator.Tests.Runtime;

public sealed class BlockingTurnTests : IDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly SimulationWorld _world = new(1);
    private readonly List<string> _log = [];
    private readonly TestNode _node;

    /// <summary>Leaves an actor halfway through two seconds of blocking, with another message waiting.</summary>
    public BlockingTurnTests()
    {
        _node = new TestNode(
            _world, "a", $"blockable.mailbox-type = \"{SimulatedConfiguration.NameOf<BlockableMailbox>()}\"");
        var blocked = _node.Start().ActorOf(Doing.Props(Block).WithMailbox("blockable"));
        blocked.Tell("first");
        blocked.Tell("second");
        _world.RunFor(Second);
    }

    public void Dispose() => _world.Dispose();

    [SimulatedFact]
    public void Other_actors_run_and_time_passes_while_a_turn_is_blocked()
    {
        _node.System.ActorOf(Doing.Props(Note)).Tell("other");
        _world.RunFor(10 * Second);

        Assert.Equal(["first at 0", "other at 1", "resumed at 2", "second at 2", "resumed at 4"], _log);
    }

    [SimulatedFact]
    public void A_pause_of_the_process_prolongs_it()
    {
        _node.Node.Pause();
        _world.RunFor(4 * Second);
        _node.Node.Resume();

        Assert.Equal(["first at 0", "resumed at 5"], _log);
    }

    [SimulatedFact]
    public void It_ends_with_its_process()
    {
        _node.Node.Kill();
        _world.RunFor(10 * Second);

        Assert.Equal(["first at 0", "resumed at 1"], _log);
    }

    private object? Block(object message)
    {
        Note(message);
        BlockingTurn.Current!.Block(2 * Second);
        return Note("resumed");
    }

    private object? Note(object what)
    {
        _log.Add($"{what} at {_world.Now.Seconds}");
        return null;
    }

    private sealed class BlockableMailbox(Settings settings, Akka.Configuration.Config config)
        : MailboxType(settings, config)
    {
        public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new Messages();
    }

    private sealed class Messages : UnboundedMessageQueue, IBlockable
    {
        public bool MayBlockInNextTurn() => true;
    }
}
