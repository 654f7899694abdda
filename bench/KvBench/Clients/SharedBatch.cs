namespace KvBench.Clients;

/// <summary>Gets or puts of several callers, as a batch whose results are streamed. They have distinct keys.</summary>
/// <param name="OnResult">Gets the index and the answer of each as it comes.</param>
internal sealed record SharedBatch(IReadOnlyList<Request> Calls, Action<int, Answer> OnResult) : Request
{
    private static readonly Answer Failed = new("a call in a shared request has failed");

    private int _taken;

    /// <param name="body">All that has arrived so far.</param>
    public void TakeLines(ReadOnlySpan<byte> body)
    {
        while (body[_taken..].IndexOf((byte)'\n') is >= 0 and var length)
        {
            var line = body.Slice(_taken, length)["{\"index\":".Length..];
            _taken += length + 1;
            var index = int.Parse(line[..line.IndexOf((byte)',')]);
            var success = Calls[index] is Put ? "\"status\":201"u8 : "\"status\":200"u8;
            OnResult(index, line.IndexOf(success) >= 0 ? Answer.Success : Failed);
        }
    }
}
