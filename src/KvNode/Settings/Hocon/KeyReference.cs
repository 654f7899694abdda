namespace KvNode.Settings.Hocon;

/// <summary>A reference from a field's value to another key.</summary>
/// <param name="From">The field that contains the reference.</param>
/// <param name="To">The path of the referenced key.</param>
internal sealed record KeyReference(Field From, string[] To, int Start)
{
    /// <summary>Whether the field sets the referenced key, or a key below it.</summary>
    public bool IsTo(Field field) => field.Path.Count >= To.Length && Needs(field);

    /// <summary>Whether the field sets the referenced key, or a key above or below it.</summary>
    public bool Needs(Field field) => !To.Zip(field.Path, string.Equals).Contains(false);
}
