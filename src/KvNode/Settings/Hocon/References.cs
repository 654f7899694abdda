namespace KvNode.Settings.Hocon;

/// <summary>Resolves the references of a text, and detects cycles.</summary>
/// <param name="fields">All fields of the text.</param>
internal sealed class References(ConfigSource source, List<Field> fields, Func<string, string?> variable)
{
    private readonly List<KeyReference> _toKeys = [];

    /// <returns>Null for an optional reference whose target is not set.</returns>
    /// <exception cref="SettingsException">A required reference names neither a key nor a variable.</exception>
    public ValuePart? Resolve(Field from, Piece piece)
    {
        var reference = new KeyReference(from, piece.Text.Split('.'), piece.Start);
        if (IsPlain(piece.Text) && fields.Exists(reference.IsTo))
        {
            _toKeys.Add(reference);
            return new ValuePart(ValueKind.Reference, $"${{{piece.Text}}}");
        }

        if (variable(piece.Text) is { } text)
            return new ValuePart(ValueKind.Text, text);
        return piece.Optional ? null : throw source.Fault(
            piece.Start, $"${{{piece.Text}}} is neither a key of this text nor an environment variable");
    }

    /// <summary>Rejects cycles, since reading such a value would never end.</summary>
    /// <exception cref="SettingsException">A reference leads back to itself.</exception>
    public void RefuseCircles()
    {
        var free = new HashSet<KeyReference>();
        foreach (var reference in _toKeys)
            Follow(reference, free, []);
    }

    /// <summary>Akka's parser takes no other names.</summary>
    private static bool IsPlain(string name) => name.All(c => char.IsLetterOrDigit(c) || c is '.' or '-' or '_');

    private void Follow(KeyReference reference, HashSet<KeyReference> free, HashSet<KeyReference> above)
    {
        if (free.Contains(reference))
            return;
        if (!above.Add(reference))
            throw source.Fault(reference.Start, $"{reference.From.Name} refers to itself");
        foreach (var next in _toKeys.Where(next => reference.Needs(next.From)))
            Follow(next, free, above);
        above.Remove(reference);
        free.Add(reference);
    }
}
