using KvHistory;
using KvHistory.Transactions;
using KvSimulation.Plans;

namespace KvSimulation.Clients;

/// <summary>The store as a client sees it.</summary>
internal interface IService
{
    /// <summary>Makes one call, or those of a batch. Each gets exactly one <paramref name="answer"/>, later.</summary>
    void Ask(IReadOnlyList<Call> calls, Action<Call, Answer> answer);

    /// <summary>
    /// Reads a range; <paramref name="done"/> is called exactly once, later, with nothing when nobody could be asked.
    /// </summary>
    void Read(PlannedRange range, Action<RangeRead?> done);

    /// <summary>Runs a transaction; <paramref name="done"/> is called as for a range.</summary>
    void Transact(PlannedTransaction planned, IReadOnlyList<KeyPart> parts, Action<RecordedCall?> done);

    /// <summary>Saves a snapshot; <paramref name="done"/> is called exactly once, with lines for the history.</summary>
    void Save(PlannedSave planned, Action<IReadOnlyList<HistoryEntry>> done);
}
