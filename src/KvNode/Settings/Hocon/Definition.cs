namespace KvNode.Settings.Hocon;

/// <summary>
/// A field without the objects written in it, whose fields are definitions of their own. So a reference to one key of
/// an object does not depend on its other keys: <c>a = ${c} { x = 1 }</c> is <c>a = ${c}, a = {}, a.x = 1</c>.
/// </summary>
/// <param name="field">With its path from the root.</param>
/// <param name="earlier">How many definitions precede the written field: those that a self-reference sees.</param>
internal sealed class Definition(Field field, int earlier)
{
    public Field Field { get; } = field;

    public int Earlier => earlier;

    /// <summary>The value is beside an object, and so must be one.</summary>
    public bool NeedsSection { get; init; }

    /// <returns>In the order of the text.</returns>
    public static List<Definition> Of(IReadOnlyList<Field> fields)
    {
        var all = new List<Definition>();
        Add([], fields, all);
        return all;
    }

    /// <summary>Whether it sets the key at the path, or a key above or below it.</summary>
    public bool Touches(IReadOnlyList<string> path) => !path.Zip(Field.Path, string.Equals).Contains(false);

    private static void Add(IReadOnlyList<string> parent, IReadOnlyList<Field> fields, List<Definition> all)
    {
        foreach (var field in fields.Select(field => field with { Path = [.. parent, .. field.Path] }))
        {
            if (field.Adds)
            {
                var self = new ReferencePart(field.Name, field.Path, IsOptional: true, field.Start);
                all.Add(new Definition(field with { Value = [self, new ListPart([field.Value])] }, all.Count));
            }
            else if (field.Value.Any(part => part is ObjectPart))
                AddObjects(field, all);
            else
                all.Add(new Definition(field, all.Count));
        }
    }

    private static void AddObjects(Field field, List<Definition> all)
    {
        var earlier = all.Count;
        foreach (var part in field.Value.Where(part => part is not BlankPart))
        {
            var own = part is ObjectPart ? new ObjectPart([]) : part;
            all.Add(new Definition(field with { Value = [own] }, earlier) { NeedsSection = true });
            if (part is ObjectPart written)
                Add(field.Path, written.Fields, all);
        }
    }
}
