namespace Simulator;

/// <summary>A dispatcher whose actors run in the world's thread. The weaver limits a turn to one message.</summary>
internal sealed class SimulatedDispatcher(MessageDispatcherConfigurator configurator, SimulatedProcess process)
    : MessageDispatcher(configurator)
{
    protected override void ExecuteTask(IRunnable run) => process.MakeReady(run);

    protected override void Shutdown()
    {
    }
}
