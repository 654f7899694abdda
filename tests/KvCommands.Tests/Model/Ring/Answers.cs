using System.Net;
using System.Text.Json;

namespace KvCommands.Tests.Model.Ring;

/// <summary>The documents of the HTTP API.</summary>
internal static class Answers
{
    public static HttpResponseMessage Of(int status, object body) =>
        new((HttpStatusCode)status) { Content = new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(body)) };

    public static HttpResponseMessage Failure(int status, string name) => Of(status, Problem(name));

    public static object Problem(string name, string? outcome = null) =>
        new { type = $"urn:akka-kv:problem:{name}", detail = "as the seed wishes", outcome };

    /// <summary>An entry of a page or a watch, or with a status, a result of a batch.</summary>
    public static object Entry(Write write, int? status = null) => new
    {
        key = write.Key,
        status,
        version = write.Version.ToString(),
        value = write.Value is null ? null : Encoding.UTF8.GetBytes(write.Value),
        expiresAt = write.ExpiresAt?.ToUnixTimeMilliseconds(),
    };
}
