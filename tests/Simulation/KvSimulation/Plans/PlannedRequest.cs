namespace KvSimulation.Plans;

/// <summary>What a client does once what it did before has ended.</summary>
/// <param name="Client">Who.</param>
/// <param name="Node">Whom it asks first; a client that finds no process there goes to the next node.</param>
internal abstract record PlannedRequest(int Number, TimeSpan At, int Client, int Node) : PlanElement(Number, At)
{
    /// <summary>It begins only when, after its time, a node passes this one of the <see cref="CodeSteps"/>.</summary>
    public string? AwaitsStep { get; init; }
}
