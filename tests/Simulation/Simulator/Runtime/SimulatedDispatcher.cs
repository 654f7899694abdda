namespace Simulator;

/// <summary>A dispatcher whose actors run in the world's thread, one message a turn.</summary>
internal sealed class SimulatedDispatcher : MessageDispatcher
{
    private readonly SimulatedProcess _process;

    public SimulatedDispatcher(MessageDispatcherConfigurator configurator, SimulatedProcess process)
        : base(configurator)
    {
        _process = process;
        // A deadline that is over lets a mailbox go after one message; a throughput of one would be two.
        Throughput = 1;
        ThroughputDeadlineTime = 0;
    }

    protected override void ExecuteTask(IRunnable run) => _process.MakeReady(run);

    protected override void Shutdown()
    {
    }
}
