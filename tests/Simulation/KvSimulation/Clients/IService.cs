using KvHistory;
using KvSimulation.Plans;

namespace KvSimulation.Clients;

/// <summary>The store as a client sees it.</summary>
internal interface IService
{
    /// <summary>Makes a call; <paramref name="answer"/> is called exactly once, later.</summary>
    void Ask(Call call, Action<Answer> answer);

    /// <summary>
    /// Reads a range; <paramref name="done"/> is called exactly once, later, with nothing when nobody could be asked.
    /// </summary>
    void Read(PlannedRange range, Action<RangeRead?> done);
}
