using System.Text.Json;
using Microsoft.Extensions.Configuration.Json;

namespace Akka.Kv.Extensions.Configuration;

/// <summary>Reads a value with the parser of <c>appsettings.json</c>.</summary>
internal sealed class JsonSettings() : JsonStreamConfigurationProvider(new())
{
    public static bool IsFileName(string key) => key.EndsWith(".json", StringComparison.OrdinalIgnoreCase);

    /// <summary>The text as the parser sees it: UTF-8, unless a byte order mark says otherwise.</summary>
    public static string TextOf(byte[] value)
    {
        using var reader = new StreamReader(new MemoryStream(value));
        return reader.ReadToEnd();
    }

    /// <returns>The settings, or else the reason why there are none.</returns>
    public static (IDictionary<string, string?>? Settings, Exception? Error) Parse(byte[] value)
    {
        try
        {
            var provider = new JsonSettings();
            provider.Load(new MemoryStream(value));
            return (provider.Data, null);
        }
        // The last is for an escape that is half of a surrogate pair.
        catch (Exception e) when (e is JsonException or FormatException or InvalidOperationException)
        {
            return (null, e);
        }
    }
}
