namespace KvNode.Settings.Hocon;

/// <summary>A configuration text, with its name for error messages.</summary>
/// <param name="Name">The file or variable that the text came from, or "command line".</param>
/// <param name="Text">Lines end with a line feed.</param>
internal sealed record ConfigSource(string Name, string Text)
{
    /// <summary>Replaces every error message, for a text that may hold secrets and must not be quoted.</summary>
    public string? OnlyMessage { get; init; }

    /// <summary>The source's name, plus the line number if the text has several lines.</summary>
    public string Place(int offset) =>
        Text.Contains('\n') ? $"{Name}, line {Text.AsSpan(0, offset).Count('\n') + 1}" : Name;

    public SettingsException Fault(int offset, string message) => new($"{Place(offset)}: {OnlyMessage ?? message}");
}
