using System.Globalization;
using KvNode.Settings.Hocon;

namespace KvNode.Access;

/// <summary>Reads and writes access.conf, the hashes and roles of the API keys.</summary>
internal static class AccessFile
{
    /// <summary>Names are logged. 256 bits take 43 characters in Base64, so a pasted API key is no name.</summary>
    private const int MaxNameLength = 40;

    /// <exception cref="SettingsException">The file is unreadable or invalid.</exception>
    public static IReadOnlyList<AccessEntry> Read(string path) => Parse(ConfigFile.Read(path));

    /// <exception cref="SettingsException">The text is invalid.</exception>
    public static IReadOnlyList<AccessEntry> Parse(ConfigSource source) => new AccessParser(source).Entries();

    /// <summary>One line, without a line feed.</summary>
    /// <exception cref="ArgumentException">The name or a prefix is invalid.</exception>
    public static string Format(AccessEntry entry)
    {
        var faults = entry.Read.Concat(entry.Write).Select(PrefixFault).Prepend(NameFault(entry.Name));
        if (faults.FirstOrDefault(fault => fault is not null) is { } first)
            throw new ArgumentException(first, nameof(entry));
        var digits = entry.Expires is { } expires ? ExpiringHash.Format(entry.Sha256, expires) : entry.Sha256;
        List<string> fields = [$"sha256 = {Quote(digits)}"];
        if (entry.Read.Count > 0)
            fields.Add($"read = [{string.Join(", ", entry.Read.Select(Quote))}]");
        if (entry.Write.Count > 0)
            fields.Add($"write = [{string.Join(", ", entry.Write.Select(Quote))}]");
        if (entry.Monitor)
            fields.Add("monitor = true");
        if (entry.Admin)
            fields.Add("admin = true");
        return $"{(entry.Name.Contains('.') ? Quote(entry.Name) : entry.Name)} {{ {string.Join(", ", fields)} }}";
    }

    /// <summary>Cuts one entry out of a valid text, and keeps the others and the comments as they are.</summary>
    public static string Without(string text, string name)
    {
        if (new AccessParser(new ConfigSource(SecureFolder.Keys, text)).Find(name) is not var (start, end))
            return text;
        var (before, after) = (text[..start].TrimEnd(' ', '\t'), text[end..].TrimStart(' ', '\t', ',', '\r'));
        var rest = before + (before is "" or [.., '\n'] && after.StartsWith('\n') ? after[1..] : after);
        return string.IsNullOrWhiteSpace(rest) ? "# No API keys.\n" : rest;
    }

    /// <returns>Null for a valid name.</returns>
    public static string? NameFault(string name) =>
        name.Length is > 0 and <= MaxNameLength && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.')
            ? null
            : $"the name of an API key must be 1 to {MaxNameLength} ASCII letters, digits, '-', '_' or '.'";

    /// <returns>Null for a valid prefix.</returns>
    public static string? PrefixFault(string prefix) => prefix.Length == 0 || Key.TryFrom(prefix, out _, out _)
        ? null
        : $"a prefix must be valid Unicode of at most {Key.MaxBytes} bytes in UTF-8";

    /// <summary>Escapes invisible characters too: the reader would take some of them for line endings.</summary>
    public static string Quote(string text) => '"' + string.Concat(text.Select(c => c switch
    {
        '"' or '\\' => $"\\{c}",
        not ' ' when char.IsControl(c) || char.IsWhiteSpace(c) || char.GetUnicodeCategory(c) == UnicodeCategory.Format
            => $"\\u{(int)c:x4}",
        _ => $"{c}",
    })) + '"';
}

/// <summary>One API key in access.conf.</summary>
/// <param name="Sha256">
/// The hash of the key's text, in lower-case hexadecimal. Only its start is stored if it expires.
/// </param>
internal sealed record AccessEntry(string Name, string Sha256)
{
    public IReadOnlyList<string> Read { get; init; } = [];

    public IReadOnlyList<string> Write { get; init; } = [];

    public bool Monitor { get; init; }

    public bool Admin { get; init; }

    /// <summary>Stored in whole seconds; null = never.</summary>
    public DateTimeOffset? Expires { get; init; }
}
