using System.Collections.Concurrent;
using KvTesting.Load;

namespace KvTesting.Banking;

/// <summary>What the clients were told about their transfers: acknowledged, refused or unknown.</summary>
public sealed class Ledger
{
    private readonly ConcurrentDictionary<Transfer, Answer> _answers = new();

    /// <summary>So far.</summary>
    public IReadOnlyList<Transfer> Acknowledged =>
        [.. _answers.Where(sent => sent.Value.IsSuccess).Select(sent => sent.Key)];

    public void Add(Transfer transfer, Answer answer) => _answers[transfer] = answer;

    /// <param name="applied">The transfers that have a receipt.</param>
    public IEnumerable<string> Objections(IReadOnlyList<Transfer> applied)
    {
        foreach (var lost in Acknowledged.Except(applied))
            yield return $"{lost} was acknowledged, and has no receipt";
        foreach (var transfer in applied)
        {
            if (!_answers.TryGetValue(transfer, out var answer))
                yield return $"{transfer} has a receipt, and was never sent";
            else if (!answer.IsSuccess && !answer.IsUnknown)
                yield return $"{transfer} was refused, and has a receipt: {answer}";
        }
    }

    /// <summary>How the transfers have ended.</summary>
    public override string ToString() => string.Join(", ", _answers.Values
        .CountBy(answer => $"{(int?)answer.Status ?? 0:000}{(answer.IsUnknown ? " unknown" : "")}")
        .OrderBy(group => group.Key, StringComparer.Ordinal)
        .Select(group => $"{group.Key}: {group.Value}"));
}
