namespace KvHttp.Batches;

/// <summary>Takes a batch's results as its operations end. Neither method waits, and no two calls overlap.</summary>
internal interface IResultSink
{
    /// <param name="index">The position of the operation.</param>
    void Add(int index, in BatchResult result);

    /// <summary>The batch is about to wait, so the results so far should leave.</summary>
    void Flush();
}
