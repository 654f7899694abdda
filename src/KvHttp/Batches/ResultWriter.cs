using System.Buffers;
using System.Text.Json;

namespace KvHttp.Batches;

/// <summary>Writes the results of one batch to its response: as one document, or as lines in several parts.</summary>
internal sealed class ResultWriter(
    HttpContext context, HttpSettings settings, MemoryBudget budget, BatchMemory memory, ValueEncoding encoding)
{
    /// <summary>Results are sent after this many bytes, so their text is never in memory all at once.</summary>
    private const int FlushSize = 16 * 1024;

    private readonly StreamPace _pace = new(context, settings);
    private long _written;
    private long _sent;

    public async Task SendDocumentAsync(BatchResult[] results)
    {
        using var transfer = new SlowTransfer(budget, settings, memory.ResultSize);
        await using var cutOff = transfer.CutOff.Register(context.Abort);
        await StartAsync(ContentTypes.Json);
        using var json = new Utf8JsonWriter(context.Response.BodyWriter, EntryJson.Options);
        json.WriteStartObject();
        json.WriteStartArray("results"u8);
        foreach (var result in results)
        {
            Write(json, result, index: null);
            _written = json.BytesCommitted + json.BytesPending;
            if (_written - _sent < FlushSize)
                continue;
            json.Flush();
            if (!await FlushAsync())
                return;
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>The client's time runs only in here: a batch that waits for its replicas has no slow reader.</summary>
    /// <param name="isLast">The last lines leave together with the end of the response.</param>
    /// <returns>False if the client has gone.</returns>
    public async ValueTask<bool> SendLinesAsync(List<(int Index, BatchResult Result)> results, bool isLast)
    {
        using var transfer = new SlowTransfer(budget, settings, memory.ResultSize);
        await using var cutOff = transfer.CutOff.Register(context.Abort);
        if (!context.Response.HasStarted)
        {
            if (!isLast)
                context.ForbidBuffering();
            await StartAsync(ContentTypes.JsonLines);
        }

        using var json = new Utf8JsonWriter(context.Response.BodyWriter, EntryJson.Options);
        foreach (var (index, result) in results)
        {
            Write(json, result, index);
            EndLine(json);
            if (_written - _sent >= FlushSize && !await FlushAsync())
                return false;
        }

        return isLast || await FlushAsync();
    }

    private Task StartAsync(string contentType)
    {
        context.Response.ContentType = contentType;
        BatchExpiry.TellTime(context.Response, settings.TimeProvider);
        return context.Response.StartAsync();
    }

    private void Write(Utf8JsonWriter json, in BatchResult result, int? index)
    {
        if (result.Growth(encoding) is > 0 and var growth)
            memory.KeepEscapes(growth);
        result.WriteTo(json, encoding, index);
    }

    private void EndLine(Utf8JsonWriter json)
    {
        json.Flush();
        _written += json.BytesCommitted + 1;
        json.Reset();
        context.Response.BodyWriter.Write("\n"u8);
    }

    /// <returns>False if the client has gone.</returns>
    private async ValueTask<bool> FlushAsync()
    {
        _sent = _written;
        _pace.Allow(_sent);
        return !(await context.Response.BodyWriter.FlushAsync()).IsCompleted;
    }
}
