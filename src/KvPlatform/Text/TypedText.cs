namespace KvPlatform.Text;

/// <summary>Strips the whitespace and quotes that people, shells and editors leave around a value.</summary>
internal static class TypedText
{
    /// <summary>
    /// Docker keeps the quotes of an env file, a shell keeps the carriage return of a Windows line ending, and HOCON
    /// treats single quotes as text.
    /// </summary>
    public static string Meant(string value)
    {
        var text = value.Trim().Trim('\uFEFF');
        if (text.Length > 1 && text[0] == text[^1] && text[0] is '"' or '\'')
            text = text[1..^1];
        return text;
    }

    /// <summary>Keeps the raw path if that folder exists: an earlier release stored its data there.</summary>
    public static string Folder(string value) =>
        Meant(value) is var text && text != value && Directory.Exists(value) ? value : text;
}
