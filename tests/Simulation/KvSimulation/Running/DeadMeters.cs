using System.Diagnostics.Metrics;
using KvNode.Telemetry;

namespace KvSimulation.Running;

/// <summary>
/// The real process knows each meter until that is disposed of, and with it the node that it measures. A node that is
/// killed does not do so.
/// </summary>
internal static class DeadMeters
{
    /// <summary>Lets go of the nodes of a run that is over.</summary>
    public static void Dispose()
    {
        var meters = new HashSet<Meter>();
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, _) => meters.Add(instrument.Meter),
        };
        listener.Start();
        foreach (var meter in meters.Where(meter => meter.Name == TelemetryStartup.MeterName))
            meter.Dispose();
    }
}
