using KvMessages;
using KvNode.Repair.Exchange;
using KvNode.Ring;

namespace KvNode.Repair.Moves;

/// <summary>
/// Surveys the sources of a transfer only when the promises that they have open are closed. The fetching node has not
/// made those promises, so it must get the entries that close them before it counts on its own.
/// </summary>
internal static class PromiseBarrier
{
    /// <exception cref="RepairException">A source has not closed its promises in time.</exception>
    public static async Task<Survey> SurveyAsync(
        Caller caller, TransferStage stage, IEnumerable<RingMember> nodes, int[] partitions)
    {
        if (stage == TransferStage.CatchingUp)
            return await Survey.TakeAsync(caller, nodes, partitions, awaitsPromises: true);
        var survey = await Survey.TakeAsync(caller, nodes, partitions);
        if (stage != TransferStage.Refilling || !caller.Ring.Allows(RingLevel.Conditions))
            return survey;
        var closable = Array.FindAll(partitions, partition => HasIntactMajority(survey, partition));
        if (closable.Length == 0)
            return survey;
        RingMember[] present = [.. survey.Answers.Select(answer => answer.Node)];
        if ((await Survey.TakeAsync(caller, present, closable, awaitsPromises: true)).Absence is { } absence)
            throw new RepairException(absence);
        return (await Survey.TakeAsync(caller, present, partitions)).AlsoWithout(survey.Absence);
    }

    /// <summary>Without one no ballot can close a promise until the refill has ended.</summary>
    private static bool HasIntactMajority(Survey survey, int partition)
    {
        var intact = survey.Parties(partition, _ => Role.Source).Where(party => party.Summary.IsWhole).ToList();
        return new[] { survey.Ring, survey.Ring.Former }.OfType<HashRing>()
            .Select(placement => survey.Owners(placement, partition))
            .All(owners => intact.Count(party => owners.Contains(party.Node)) >= Quorum.Majority(owners.Count).Ack);
    }
}
