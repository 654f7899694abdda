namespace KvNode.Settings.Hocon;

/// <summary>An assignment to a key, with its offset in the text.</summary>
/// <param name="Path">The enclosing keys, then the key itself.</param>
internal sealed record Field(IReadOnlyList<string> Path, int Start)
{
    public string Name => string.Join('.', Path);
}
