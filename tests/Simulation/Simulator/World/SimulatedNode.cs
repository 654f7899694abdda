using Akka.Configuration;

namespace Simulator;

/// <summary>
/// A machine with a clock on which a program runs, again and again: what belongs to the machine outlives each run.
/// </summary>
internal sealed class SimulatedNode
{
    private readonly Dictionary<Type, object> _attached = [];

    public SimulatedNode(SimulationWorld world, string name)
    {
        World = world;
        Name = name;
        Clock = new NodeClock(world);
        Disk = new SimulatedDisk(this);
        Process = world.NewProcess(this);
    }

    public SimulationWorld World { get; }

    public string Name { get; }

    public NodeClock Clock { get; }

    /// <summary>That of the current process.</summary>
    public TimeProvider TimeProvider => Process.TimeProvider;

    public SimulatedDisk Disk { get; }

    /// <summary>False after <see cref="PowerOff"/>, until the next <see cref="Start"/>.</summary>
    public bool IsOn { get; private set; } = true;

    /// <summary>The current run of the program; a dead one until the next <see cref="Start"/>.</summary>
    public SimulatedProcess Process { get; private set; }

    /// <summary>A turn takes so many times what it takes elsewhere.</summary>
    public double Slowness { get; set; } = 1;

    /// <summary>Leaves something for code that a configuration names, and that can find only the node.</summary>
    public void Attach<T>(T attachment)
        where T : class => _attached[typeof(T)] = attachment;

    /// <returns>Null if nothing of that type is attached.</returns>
    public T? Attached<T>()
        where T : class => (T?)_attached.GetValueOrDefault(typeof(T));

    /// <summary>Begins the next run of the program, after the last one has died.</summary>
    public SimulatedProcess Start()
    {
        if (!Process.IsDead)
            throw new SimulationException($"{Name} runs already");
        IsOn = true;
        return Process = World.NewProcess(this);
    }

    /// <summary>
    /// Ends the program at once, as SIGKILL does: no actor hears of it, what was written stays, and peers are told that
    /// the connections are gone.
    /// </summary>
    public void Kill()
    {
        Process.Die();
        Disk.Crash(UnsyncedLoss.None);
    }

    /// <summary>
    /// Ends the machine at once: what was not synced may be lost, and peers hear nothing at all.
    /// </summary>
    public void PowerOff(UnsyncedLoss loss)
    {
        IsOn = false;
        Process.Die();
        Disk.Crash(loss);
    }

    /// <summary>Stops the program as SIGSTOP does.</summary>
    public void Pause() => Process.Stop();

    /// <summary>Lets it go on as SIGCONT does; late timers fire now.</summary>
    public void Resume() => Process.Continue();

    /// <summary>
    /// The configuration that puts an actor system of the current process into the world. It comes before that of the
    /// program: <c>node.Configuration().WithFallback(own)</c>.
    /// </summary>
    /// <param name="dispatchers">paths of the program's own dispatchers; all have to be simulated</param>
    public Config Configuration(params string[] dispatchers) =>
        SimulatedConfiguration.Of(this, dispatchers);

    /// <summary>The node that a configuration names.</summary>
    /// <exception cref="SimulationException">There is no world, or no such node in it.</exception>
    public static SimulatedNode Of(Config config)
    {
        var name = config.GetString("akka.simulation.node", "");
        return SimulationWorld.Current?.Nodes.FirstOrDefault(node => node.Name == name)
            ?? throw new SimulationException($"akka.simulation.node is '{name}', and there is no such node");
    }
}
