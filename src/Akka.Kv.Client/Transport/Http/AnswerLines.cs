using System.Buffers;

namespace Akka.Kv.Client.Transport.Http;

/// <summary>Reads an answer that is lines of JSON, and passes each on as soon as it is whole.</summary>
internal static class AnswerLines
{
    public const string MediaType = "application/x-ndjson";

    private const int ReadSize = 16 * 1024;

    public static bool AreIn(HttpResponseMessage response) => response.IsSuccessStatusCode
        && response.Content.Headers.NonValidated.TryGetValues("Content-Type", out var type)
        && type.ToString().StartsWith(MediaType, StringComparison.OrdinalIgnoreCase);

    /// <summary>A last line without its line feed was cut off, and is dropped.</summary>
    public static async Task ReadAsync(Answer answer, Action<Answer, ReadOnlySpan<byte>> take, AttemptTimer timer)
    {
        // Disposing of the response closes the stream.
        var body = await answer.Response.Content.ReadAsStreamAsync(timer.Token).ConfigureAwait(false);
        var begun = new ArrayBufferWriter<byte>();
        using var buffer = MemoryPool<byte>.Shared.Rent(ReadSize);
        while (await body.ReadAsync(buffer.Memory, timer.Token).ConfigureAwait(false) is > 0 and var count)
        {
            timer.NoteProgress();
            var rest = buffer.Memory.Span[..count];
            for (; rest.IndexOf((byte)'\n') is >= 0 and var end; rest = rest[(end + 1)..])
            {
                begun.Write(rest[..end]);
                take(answer, begun.WrittenSpan);
                begun.ResetWrittenCount();
            }

            begun.Write(rest);
        }
    }
}
