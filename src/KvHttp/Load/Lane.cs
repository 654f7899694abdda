namespace KvHttp.Load;

/// <summary>The flows that wait for the same window and ceiling. Guarded by the <see cref="FairQueue"/>.</summary>
internal sealed record Lane(FairWindow Window, Ceiling? Ceiling, LinkedList<Flow> Flows)
{
    /// <summary>The lane was last held up by its ceiling, while its window had room.</summary>
    public bool LacksOnlyCeiling { get; set; }
}
