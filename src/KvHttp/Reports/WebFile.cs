using System.Security.Cryptography;

namespace KvHttp.Reports;

/// <summary>
/// Serves a file of the web page, or the OpenAPI document. The ETag is a hash of the content: ASP.NET Core would derive
/// it from the file's date, which differs between nodes.
/// </summary>
internal sealed class WebFile(string contentType, byte[] content)
{
    /// <summary>The page can write, and holds an API key: no foreign files, no text as markup, no framing.</summary>
    private const string Policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
        + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        + "require-trusted-types-for 'script'; trusted-types 'none'";

    private readonly string _tag = $"\"{Convert.ToHexStringLower(SHA256.HashData(content).AsSpan(0, 8))}\"";

    public ValueTask HandleAsync(HttpContext context)
    {
        var headers = context.Response.Headers;
        headers.ETag = _tag;
        // Browsers must revalidate, so that all files of the page come from the running release.
        headers.CacheControl = "no-cache";
        headers.ContentSecurityPolicy = Policy;
        headers.XFrameOptions = "DENY";
        headers["Referrer-Policy"] = "no-referrer";
        if (!EntityTag.Matches(context.Request.Headers.IfNoneMatch, _tag))
            return context.SendAsync(200, contentType, content);
        context.Send(status: 304, contentLength: null);
        return default;
    }
}
