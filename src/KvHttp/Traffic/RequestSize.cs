namespace KvHttp.Traffic;

/// <summary>What only its route knows about the size of a request.</summary>
/// <param name="Received">The bytes of its body.</param>
/// <param name="Streamed">The bytes of a response without a <c>Content-Length</c>.</param>
/// <param name="Surcharge">As <see cref="KvMessages.Sampling.LoadCounts.Surcharge"/>, for a single key.</param>
/// <param name="FirstKey">Of a batch or a transaction.</param>
internal record struct RequestSize(long Received, long Streamed, long Surcharge, Key? FirstKey)
{
    /// <summary>The bytes of the bodies that have a known length, other than those of problems.</summary>
    public readonly long WholeBodiesOf(HttpContext context) => Received
        + (context is { Request.Method: "GET", Response.StatusCode: 200 } ? context.Response.ContentLength ?? 0 : 0);
}
