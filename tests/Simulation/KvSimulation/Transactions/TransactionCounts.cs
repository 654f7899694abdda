using System.Diagnostics.Metrics;

namespace KvSimulation.Transactions;

/// <summary>What no client sees, from the nodes' metrics. Those of a node that has shut down are gone.</summary>
internal static class TransactionCounts
{
    private const string Groups = "transaction: group";
    private const string Members = "transaction: member of a group";

    private static readonly Dictionary<string, string> Kinds = new()
    {
        ["kv.transaction.retries"] = "transaction: started over",
        ["kv.transaction.aborts"] = "transaction: aborted by another request",
        ["kv.transaction.recoveries"] = "transaction: commit finished by another node",
        ["kv.transaction.vetoes"] = "transaction: veto",
        ["kv.transaction.groups"] = Groups,
        ["kv.transaction.group.members"] = Members,
        ["kv.transaction.forwards"] = "transaction: forward",
    };

    public static void AddTo(Tally reached)
    {
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (Kinds.ContainsKey(instrument.Name))
                self.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<long>((instrument, count, tags, _) =>
            reached.Add(Kinds[instrument.Name] + (tags is [var outcome] ? $" {outcome.Value}" : ""), (int)count));
        listener.Start();
        listener.RecordObservableInstruments();
        reached.Add("transaction: joined another's group", reached[Members] - reached[Groups]);
    }
}
