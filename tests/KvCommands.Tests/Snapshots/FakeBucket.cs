using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace KvCommands.Tests.Snapshots;

/// <summary>The S3 bucket "bucket" in memory. As one with Object Lock, it takes no upload without a checksum.</summary>
internal sealed class FakeBucket : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, byte[]> _objects = new();
    private readonly WebApplication _server;

    public FakeBucket(X509Certificate2? certificate = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, port =>
        {
            if (certificate is not null)
                port.UseHttps(certificate);
        }));
        _server = builder.Build();
        _server.Run(http => Intercept(http) ?? Serve(http));
        _server.StartAsync().GetAwaiter().GetResult();
    }

    public string Url => _server.Urls.Single();

    /// <summary>Returns null to have the request served, with any headers that it has added.</summary>
    public Func<HttpContext, Task?> Intercept { get; set; } = _ => null;

    public static Task Refuse(HttpContext http, int status, string code, string text = "As the test wishes") =>
        Answer(http, status, $"<Error><Code>{code}</Code><Message>{text}</Message></Error>");

    public static Task Answer(HttpContext http, int status, string body, string type = "application/xml")
    {
        (http.Response.StatusCode, http.Response.ContentType) = (status, type);
        return http.Response.WriteAsync(body);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private async Task Serve(HttpContext http)
    {
        var (request, response) = (http.Request, http.Response);
        var key = request.Path.Value![(request.Host.Host.StartsWith("bucket.") ? 0 : "/bucket".Length)..].Trim('/');
        if (request.Method == "PUT")
            await Put(http, key);
        else if (request.Method == "DELETE")
            Delete(response, key);
        else if (key == "")
            await List(http, $"{request.Query["prefix"]}");
        else if (_objects.TryGetValue(key, out var content))
            await response.Body.WriteAsync(content);
        else
            await Refuse(http, 404, "NoSuchKey");
    }

    private async Task Put(HttpContext http, string key)
    {
        var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body);
        if (http.Request.Headers.ContentMD5 == Convert.ToBase64String(MD5.HashData(body.ToArray())))
            _objects[key] = body.ToArray();
        else
            await Refuse(http, 400, "InvalidRequest", "Object Lock needs Content-MD5");
    }

    private void Delete(HttpResponse response, string key)
    {
        _objects.TryRemove(key, out _);
        response.StatusCode = 204;
    }

    private Task List(HttpContext http, string prefix)
    {
        var rows =
            from stored in _objects
            where stored.Key.StartsWith(prefix)
            let slash = stored.Key.IndexOf('/', prefix.Length)
            select slash < 0
                ? $"<Contents><Key>{stored.Key}</Key><Size>{stored.Value.Length}</Size></Contents>"
                : $"<CommonPrefixes><Prefix>{stored.Key[..(slash + 1)]}</Prefix></CommonPrefixes>";
        return Answer(http, 200, $"<ListBucketResult>{string.Concat(rows.Distinct())}</ListBucketResult>");
    }
}
