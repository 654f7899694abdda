namespace KvNode.Requests;

/// <summary>
/// Asserts that a request is answered once. A second answer could contradict the first, so the coordinator fails
/// instead of sending it. A mutable struct: keep it in a field that is not <c>readonly</c>.
/// </summary>
internal struct ReplyGuard
{
    public bool IsAnswered { get; private set; }

    /// <summary>Call this before sending the answer, or handing the request to another coordinator.</summary>
    /// <exception cref="InvalidOperationException">It was called before.</exception>
    public void MarkAnswered()
    {
        if (IsAnswered)
            throw new InvalidOperationException("a coordinator tried to answer its request twice");
        IsAnswered = true;
    }
}
