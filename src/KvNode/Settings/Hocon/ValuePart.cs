using System.Text;

namespace KvNode.Settings.Hocon;

/// <summary>One part of a concatenated value.</summary>
/// <param name="Text">The content of a string; HOCON source for the other kinds.</param>
internal readonly record struct ValuePart(ValueKind Kind, string Text)
{
    /// <summary>Concatenates the parts as HOCON; null when their kinds are incompatible.</summary>
    public static string? Join(IEnumerable<ValuePart> parts)
    {
        var kinds = parts.Select(part => part.Kind)
            .Where(kind => kind is not ValueKind.Blank and not ValueKind.Reference).Distinct().ToList();
        if (kinds.Count > 1)
            return null;
        var texts = kinds is not [ValueKind.Object or ValueKind.List];
        var joined = new StringBuilder();
        var text = new StringBuilder();
        foreach (var part in parts)
        {
            if (part.Kind is ValueKind.Text or ValueKind.Blank)
            {
                text.Append(texts ? part.Text : "");
                continue;
            }

            Flush(text, joined);
            joined.Append(part.Text);
        }

        Flush(text, joined);
        return joined.Length > 0 ? joined.ToString() : "\"\"";
    }

    private static void Flush(StringBuilder text, StringBuilder joined)
    {
        if (text.Length > 0)
            joined.Append(ConfigLayers.Quote(text.ToString()));
        text.Clear();
    }
}
