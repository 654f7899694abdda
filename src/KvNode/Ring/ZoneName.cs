namespace KvNode.Ring;

/// <summary>The canonical name of a zone, which is in lower case.</summary>
internal static class ZoneName
{
    public const string Rule = "1 to 63 letters, digits, dots or hyphens";

    /// <returns>Null when the text breaks the <see cref="Rule"/>.</returns>
    public static string? Parse(string? text) =>
        text is { Length: > 0 and <= 63 } && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-')
            ? text.ToLowerInvariant()
            : null;
}
