namespace KvNode.Settings.Hocon;

/// <summary>Reads the key of a field.</summary>
internal static class KeyReader
{
    /// <param name="next">The index of the key's first token; advanced past the key.</param>
    public static Field Read(ConfigSource source, List<Piece> pieces, ref int next)
    {
        var first = pieces[next];
        var path = new List<string> { "" };
        for (; pieces[next].Kind is PieceKind.Bare or PieceKind.Quoted or PieceKind.Blank; next++)
        {
            var parts = pieces[next].Kind == PieceKind.Bare ? pieces[next].Text.Split('.') : [pieces[next].Text];
            path[^1] += parts[0];
            path.AddRange(parts.Skip(1));
        }

        var adds = path[^1].EndsWith('+') && pieces[next].Is('=') && pieces[next - 1].Kind == PieceKind.Bare;
        if (adds)
            path[^1] = path[^1][..^1];
        var field = new Field(path.ConvertAll(key => key.Trim()), first.Start) { Adds = adds };
        if (field.Path.Contains(""))
            throw source.Fault(first.Start, $"expected a key, not {(path.Count > 1 ? field.Name : first.Shown)}");
        if (field.Path[0].StartsWith("include ", StringComparison.Ordinal))
            throw source.Fault(first.Start, "include is not supported: pass each file with --config");
        if (field.Path[^1].EndsWith('+') && pieces[next].Is('='))
            throw source.Fault(first.Start, "write += without a space between the two signs");
        return field;
    }

    /// <summary>The path that a reference names. A dot in quotes belongs to its key.</summary>
    public static IReadOnlyList<string> PathOf(string reference)
    {
        var path = new List<string> { "" };
        foreach (var (index, stretch) in reference.Split('"').Index())
        {
            var parts = int.IsOddInteger(index) ? [stretch] : stretch.Split('.');
            path[^1] += parts[0];
            path.AddRange(parts.Skip(1));
        }

        return path.ConvertAll(key => key.Trim());
    }
}
