namespace KvHttp.Batches;

/// <summary>
/// Decides how many gets of a batch run at once. Each may fetch a large value that the results have no room for, so a
/// first wave takes a sample. If its values are small, all others follow: a slow link costs two trips, not one a wave.
/// </summary>
/// <param name="Wave">Gets that may always run.</param>
/// <param name="MaxResultSize">In bytes.</param>
internal readonly record struct ReadWindow(int Wave, long MaxResultSize)
{
    /// <summary>Half a wave is a sample: missing keys answer first, and a slow key must not hold up the rest.</summary>
    public bool IsOpen => Running < Wave || (2 * Answered >= Wave && Bytes / Answered * Wave < MaxResultSize);

    private int Running { get; init; }

    private int Answered { get; init; }

    private long Bytes { get; init; }

    public ReadWindow Begin() => this with { Running = Running + 1 };

    /// <param name="size">The size of the value; 0 if the key has none.</param>
    public ReadWindow Learn(int size) => this with { Answered = Answered + 1, Bytes = Bytes + size };

    public ReadWindow End() => this with { Running = Running - 1 };
}
