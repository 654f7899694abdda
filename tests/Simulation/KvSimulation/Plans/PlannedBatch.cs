namespace KvSimulation.Plans;

/// <summary>Operations that a client sends together. A plan lists them singly, so a shrinker can drop any.</summary>
internal sealed record PlannedBatch(IReadOnlyList<PlannedOperation> Operations)
    : PlannedRequest(Operations[0].Number, Operations[0].At, Operations[0].Client, Operations[0].Node)
{
    /// <summary>Replaces the operations of each batch by one request, and keeps the order.</summary>
    public static IEnumerable<PlannedRequest> Gather(IReadOnlyList<PlannedRequest> requests)
    {
        var batches = requests.OfType<PlannedOperation>().ToLookup(operation => operation.Batch);
        var gathered = new HashSet<int>();
        foreach (var request in requests)
        {
            if (request is not PlannedOperation { Batch: { } batch })
                yield return request;
            else if (gathered.Add(batch))
                yield return new PlannedBatch([.. batches[batch]]) { AwaitsStep = request.AwaitsStep };
        }
    }
}
