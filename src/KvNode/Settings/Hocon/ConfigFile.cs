using System.Text;
using System.Text.Unicode;

namespace KvNode.Settings.Hocon;

/// <summary>
/// Reads a file in UTF-8, or in the encoding of its byte-order mark, and normalizes its line endings.
/// </summary>
internal static class ConfigFile
{
    /// <exception cref="SettingsException">The file is unreadable, or its encoding is unknown.</exception>
    public static ConfigSource Read(string path)
    {
        try
        {
            return Decode(path, File.ReadAllBytes(path));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new SettingsException($"{path}: {e.Message}");
        }
    }

    /// <exception cref="SettingsException">The encoding is unknown.</exception>
    public static ConfigSource Decode(string path, byte[] content)
    {
        try
        {
            using var reader =
                new StreamReader(new MemoryStream(content), new UTF8Encoding(false, throwOnInvalidBytes: true));
            var text = reader.ReadToEnd();
            // UTF-16 without a byte-order mark.
            if (text.Contains('\0'))
                throw new SettingsException($"{path} is not UTF-8 text: save it as UTF-8");
            return new ConfigSource(path, text.ReplaceLineEndings("\n"));
        }
        catch (DecoderFallbackException)
        {
            throw new SettingsException(
                $"{path} has invalid UTF-8 on line {FirstForeignLine(content)}: save it as UTF-8");
        }
    }

    private static int FirstForeignLine(ReadOnlySpan<byte> content)
    {
        for (var (line, start) = (1, 0); ; line++)
        {
            var length = content[start..].IndexOf((byte)'\n');
            if (length < 0 || !Utf8.IsValid(content.Slice(start, length)))
                return line;
            start += length + 1;
        }
    }
}
