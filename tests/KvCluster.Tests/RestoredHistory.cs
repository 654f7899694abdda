namespace KvCluster.Tests;

/// <summary>Judges a node that was restored from a backup of a node under load.</summary>
internal static class RestoredHistory
{
    /// <summary>What was acknowledged later than the backup began may be in it or not.</summary>
    public static async Task<IReadOnlyList<string>> Objections(History history, long began, Node restored)
    {
        var seen = history.Operations
            .Select(operation => operation.IsWrite && operation.End >= began
                ? operation with { Outcome = Outcome.Unknown }
                : operation)
            .Where(operation => operation.IsWrite).ToList();
        using var client = new RawClient(restored.Url);
        foreach (var key in seen.Select(operation => operation.Key).Distinct().ToList())
        {
            var start = Clock.Now;
            var answer = await client.Get(key);
            Assert.True(answer.IsSuccess || (int?)answer.Status == 404, answer.ToString());
            seen.Add(new Operation
            {
                Client = 0,
                Node = 0,
                Kind = OperationKind.Get,
                Key = key,
                Value = answer.IsSuccess ? answer.Body : null,
                Ack = 1,
                From = 1,
                Outcome = answer.ReadOutcome,
                Start = start,
                End = Clock.Now,
            });
        }

        return HistoryChecker.Objections(seen);
    }
}
