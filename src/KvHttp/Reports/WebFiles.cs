using System.Net.Mime;
using System.Reflection;

namespace KvHttp.Reports;

/// <summary>The files that are built into this assembly, by the path where clients find them.</summary>
internal static class WebFiles
{
    private const string Page = "web/index.html";

    private static readonly Assembly Home = typeof(WebFiles).Assembly;

    public static IEnumerable<(string Path, WebFile File)> Load() =>
        from name in Home.GetManifestResourceNames()
        select (name == Page ? "/" : "/" + name, new WebFile(ContentType(name), Read(name)));

    /// <summary>All the files are text.</summary>
    private static string ContentType(string name) => MediaTypeMap.GetMediaType(name) is { } type
        ? type + ContentTypes.InUtf8
        : throw new InvalidOperationException($"the embedded file {name} has no known media type");

    private static byte[] Read(string name)
    {
        using var stream = Home.GetManifestResourceStream(name)!;
        var content = new byte[stream.Length];
        stream.ReadExactly(content);
        return content;
    }
}
