using System.Threading.Channels;

namespace KvHttp.Batches;

/// <summary>
/// Sends a batch's results while it runs. They queue here for a slow reader, so the batch never waits for its client.
/// The response begins with the first result: until then the batch can still be refused as a whole.
/// </summary>
internal sealed class ResultStream : IResultSink
{
    /// <summary>An idle sender goes on in the batch's thread, which saves a switch of threads for each part.</summary>
    private readonly Channel<Part> _parts = Channel.CreateUnbounded<Part>(
        new() { SingleReader = true, SingleWriter = true, AllowSynchronousContinuations = true });

    private readonly Exchange _exchange;
    private readonly int _count;
    private readonly Task _sending;
    private List<(int Index, BatchResult Result)> _ended = [];
    private int _added;

    /// <param name="count">The number of operations.</param>
    public ResultStream(Exchange exchange, ResultWriter writer, int count)
    {
        _exchange = exchange;
        _count = count;
        _sending = SendAsync(writer);
    }

    public void Add(int index, in BatchResult result)
    {
        BatchAudit.Write(_exchange, index, result);
        _ended.Add((index, result));
        _added++;
    }

    public void Flush()
    {
        if (_ended.Count > 0 && _added < _count)
            Pass(isLast: false);
    }

    /// <summary>Ends the response of a batch that has run, and has returned its admission.</summary>
    public void SendRest() => Pass(isLast: true);

    /// <summary>Call it however the batch has ended. It returns once nothing uses the response any more.</summary>
    public Task CloseAsync()
    {
        _parts.Writer.Complete();
        return _sending;
    }

    private void Pass(bool isLast)
    {
        var part = new Part(_ended, isLast);
        _ended = [];
        _parts.Writer.TryWrite(part);
    }

    private async Task SendAsync(ResultWriter writer)
    {
        while (await _parts.Reader.WaitToReadAsync() && _parts.Reader.TryRead(out var part))
        {
            for (; _parts.Reader.TryRead(out var next); part = part with { IsLast = next.IsLast })
                part.Results.AddRange(next.Results);
            if (!await writer.SendLinesAsync(part.Results, part.IsLast))
                return;
        }
    }

    private readonly record struct Part(List<(int Index, BatchResult Result)> Results, bool IsLast);
}
