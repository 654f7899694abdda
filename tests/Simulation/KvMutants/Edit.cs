namespace KvMutants;

/// <summary>One place in the source that is changed.</summary>
/// <param name="File">Relative to the repository.</param>
/// <param name="Text">What stands there, exactly once.</param>
/// <param name="Replacement">What is put in its place.</param>
internal sealed record Edit(string File, string Text, string Replacement)
{
    /// <exception cref="InvalidOperationException">The text is not there, or more than once.</exception>
    public string Apply(string source)
    {
        var parts = source.Split(Text);
        return parts.Length == 2
            ? parts[0] + Replacement + parts[1]
            : throw new InvalidOperationException($"{File} has this {parts.Length - 1} times, not once: {Text}");
    }
}
