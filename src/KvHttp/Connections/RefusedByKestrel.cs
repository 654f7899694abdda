using System.Buffers;
using System.Diagnostics;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace KvHttp.Connections;

/// <summary>
/// Adds a problem document when Kestrel rejects malformed HTTP before any route sees it. Kestrel raises a diagnostic
/// event before it responds. This handler starts the response first, so Kestrel only closes the connection.
/// </summary>
internal sealed class RefusedByKestrel(HttpSettings settings, RingName ring) : DiagnosticSource
{
    private const string BadRequest = "Microsoft.AspNetCore.Server.Kestrel.BadRequest";

    public override bool IsEnabled(string name) => name == BadRequest;

    public override void Write(string name, object? value)
    {
        if (value is IFeatureCollection features
            && features.Get<IBadRequestExceptionFeature>()?.Error is BadHttpRequestException error
            && features.GetRequiredFeature<IHttpResponseFeature>() is { HasStarted: false } response
            && !IsHttp2(error, features))
            Answer(features, response, ProtocolProblems.Malformed(error, settings));
    }

    /// <summary>
    /// Writes the document straight to the connection, because there is no response body without a request. The bytes
    /// follow the headers, since Kestrel flushes each response before it reads the next request. Closing the connection
    /// flushes this response.
    /// </summary>
    private void Answer(IFeatureCollection features, IHttpResponseFeature response, ProblemDocument problem)
    {
        response.StatusCode = problem.Status;
        response.Headers.Clear();
        response.Headers.Connection = "close";
        response.Headers.CacheControl = Answers.NoStore;
        response.Headers[RingName.Header] = ring.Current;
        response.Headers.ContentType = ProblemDocument.ContentType;
        response.Headers.ContentLength = problem.Json.Length;
        features.GetRequiredFeature<IHttpResponseBodyFeature>().StartAsync().GetAwaiter().GetResult();
        if (features.GetRequiredFeature<IHttpRequestFeature>().Method != "HEAD")
            Connection(features).Output.Write(problem.Json.Span);
    }

    /// <summary>
    /// True when the bytes after the request line complete the HTTP/2 preface. Kestrel answers the preface with a frame
    /// that tells the client to use HTTP/1.1.
    /// </summary>
    private static bool IsHttp2(BadHttpRequestException error, IFeatureCollection features)
    {
        if (error.StatusCode != StatusCodes.Status505HttpVersionNotsupported)
            return false;
        var input = Connection(features).Input;
        // Kestrel has examined all buffered bytes, so only a cancelled read returns them again.
        input.CancelPendingRead();
        if (!input.TryRead(out var read))
            return false;
        var isPreface = new SequenceReader<byte>(read.Buffer).IsNext("\r\nSM\r\n\r\n"u8);
        input.AdvanceTo(read.Buffer.Start);
        return isPreface;
    }

    private static IDuplexPipe Connection(IFeatureCollection features) =>
        features.GetRequiredFeature<IConnectionTransportFeature>().Transport;
}
