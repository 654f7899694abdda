namespace KvNode.Settings.Hocon;

/// <summary>An assignment to a key, with its offset in the text.</summary>
/// <param name="Path">The key, split at its dots.</param>
internal sealed record Field(IReadOnlyList<string> Path, int Start)
{
    public string Name => string.Join('.', Path);

    /// <summary>True for <c>+=</c>: the value is one more element of the key's list.</summary>
    public bool Adds { get; init; }

    public IReadOnlyList<ValuePart> Value { get; init; } = [];
}
