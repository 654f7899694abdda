namespace Akka.Kv.Client.Transport.Http;

/// <summary>Collects the body of an answer, and reports each part to the attempt's timer.</summary>
internal sealed class AnswerBuffer(int capacity, AttemptTimer timer) : MemoryStream(capacity)
{
    /// <summary>The most that is allocated on the word of <c>Content-Length</c>.</summary>
    private const int MaxCapacity = 16 << 20;

    public static async Task<byte[]> ReadAsync(HttpContent content, AttemptTimer timer)
    {
        using var body = new AnswerBuffer((int)Math.Min(content.Headers.ContentLength ?? 0, MaxCapacity), timer);
        await content.CopyToAsync(body, timer.Token).ConfigureAwait(false);
        return body.Length == body.Capacity ? body.GetBuffer() : body.ToArray();
    }

    /// <summary>In a class that derives from <see cref="MemoryStream"/>, the other overloads call this one.</summary>
    public override void Write(byte[] buffer, int offset, int count)
    {
        timer.NoteProgress();
        base.Write(buffer, offset, count);
    }
}
