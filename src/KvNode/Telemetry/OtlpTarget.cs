using System.Text;

namespace KvNode.Telemetry;

/// <summary>
/// Where one signal is sent, and with which headers. The exporter by itself ignores the credentials of a URL, and the
/// header variables of single signals.
/// </summary>
/// <param name="Signal"><c>metrics</c> or <c>traces</c>.</param>
/// <param name="Url">Without user and password.</param>
internal sealed record OtlpTarget(string Signal, Uri Url, IReadOnlyDictionary<string, string> Headers)
{
    /// <summary>Host and port only, since a path or query may hold a token.</summary>
    public string Collector => Url.Authority;

    /// <exception cref="SettingsException">A header variable is malformed.</exception>
    public static OtlpTarget Of(Uri endpoint, string signal, Func<string, string?> environment)
    {
        var own = $"OTEL_EXPORTER_OTLP_{signal.ToUpperInvariant()}_HEADERS";
        var variable = string.IsNullOrEmpty(environment(own)) ? "OTEL_EXPORTER_OTLP_HEADERS" : own;
        var headers = ParseHeaders(variable, environment(variable) ?? "");
        if (endpoint.UserInfo is { Length: > 0 } user)
        {
            var pair = Uri.UnescapeDataString(user.Contains(':') ? user : user + ":");
            headers.TryAdd("Authorization", $"Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes(pair))}");
        }

        var root = endpoint.GetComponents(UriComponents.SchemeAndServer | UriComponents.Path, UriFormat.UriEscaped);
        return new(signal, new Uri($"{root.TrimEnd('/')}/v1/{signal}{endpoint.Query}"), headers);
    }

    private static Dictionary<string, string> ParseHeaders(string variable, string text)
    {
        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var pair in text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            if (Uri.UnescapeDataString(pair).Split('=', 2, StringSplitOptions.TrimEntries) is not [var name, var value]
                || !CanSend(name, value))
            {
                throw new SettingsException($"{variable} must list HTTP headers in ASCII, as name=value,name=value");
            }

            headers[name] = value;
        }

        return headers;
    }

    private static bool CanSend(string name, string value)
    {
        using var request = new HttpRequestMessage();
        return !value.ContainsAnyExceptInRange(' ', '~') && request.Headers.TryAddWithoutValidation(name, value);
    }
}
