using System.Net.Sockets;
using System.Reflection;
using System.Security.Cryptography;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using KvNode.Settings.Hocon;

namespace KvNode.Settings;

/// <summary>
/// Explains a failed start. Akka reads its own keys during the start, and its errors name neither key nor file.
/// </summary>
internal static class StartFault
{
    private const string CertificatePath = "akka.remote.dot-netty.tcp.ssl.certificate.path";

    /// <summary>Unwraps aggregate and reflection exceptions.</summary>
    public static Exception CauseOf(Exception failure) =>
        failure is AggregateException or TargetInvocationException && failure.InnerException is { } inner
            ? CauseOf(inner)
            : failure;

    /// <summary>True when the cause is outside the program, so a stack trace would only bury the message.</summary>
    public static bool IsExpected(Exception failure) => CauseOf(failure)
        is IOException or InvalidDataException or UnauthorizedAccessException or SocketException or SettingsException;

    /// <summary>What is wrong with the configuration; null when that is not the cause.</summary>
    public static string? In(Config config, Exception failure) => CauseOf(failure) switch
    {
        SettingsException or ConfigurationException => CauseOf(failure).Message,
        FormatException or NotSupportedException or OverflowException when IsFromConfig(CauseOf(failure)) =>
            BadValue(config, CauseOf(failure).Message),
        CryptographicException bad when config.GetString(CertificatePath) is { } path =>
            $"{CertificatePath} = {path}: {(File.Exists(path) ? bad.Message : "there is no such file")}"
            + Origin.Of(config.GetValue(CertificatePath)),
        _ => null,
    };

    private static bool IsFromConfig(Exception e) =>
        e.StackTrace is { } trace && trace.Contains(typeof(HoconValue).FullName!, StringComparison.Ordinal);

    /// <summary>Finds the keys at fault by their value, which Akka's message quotes or ends with.</summary>
    private static string BadValue(Config config, string message)
    {
        var keys = EffectiveConfig.Values("akka", config.GetValue("akka"))
            .Where(value => EffectiveConfig.TextOf(value.Value) is { Length: > 0 } text
                && (message.Contains($"'{text}'", StringComparison.Ordinal)
                    || message.EndsWith($": {text}", StringComparison.Ordinal)))
            .Select(value => $"{value.Path}{Origin.Of(value.Value)}").ToList();
        return keys.Count > 0 ? $"{string.Join(" or ", keys)}: {message}" : $"a value under akka: {message}";
    }
}
