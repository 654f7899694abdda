namespace KvNode.Settings.Hocon;

/// <summary>
/// Computes the values of a text by the rules of the HOCON specification (lightbend/config, HOCON.md). A reference
/// gives the final value of its key; one that leads back to its own field gives the value before that field.
/// </summary>
/// <param name="outside">The value of a reference that the text does not define; null = there is none.</param>
internal sealed class Resolver(
    ConfigSource source, IReadOnlyList<Field> fields, Func<ReferencePart, ConfigValue?> outside)
{
    private readonly List<Definition> _all = Definition.Of(fields);
    private readonly Dictionary<Definition, ConfigValue?> _values = [];

    /// <summary>The definitions that are being computed, outermost first.</summary>
    private readonly List<Definition> _open = [];

    /// <summary>
    /// The definitions being resolved that are within a list, from which a reference cannot look back.
    /// </summary>
    private readonly HashSet<Definition> _inList = [];

    public static string Mixed(Field field) =>
        $"{field.Name}: cannot concatenate a mix of strings, objects and lists";

    /// <exception cref="SettingsException">A reference is unresolved or circular, or kinds are mixed.</exception>
    public ConfigValue Resolve() => Merge(_all);

    private ConfigValue Merge(List<Definition> definitions) => definitions.Aggregate(
        (ConfigValue)Section.Empty, (root, next) => ValueOf(next)?.Under(next.Field.Path).Over(root) ?? root);

    /// <returns>Null when the value consists only of unset optional references.</returns>
    private ConfigValue? ValueOf(Definition definition)
    {
        if (_values.TryGetValue(definition, out var value))
            return value;
        var field = definition.Field;
        if (_open.Count > HoconParser.MaxLevels)
            throw source.Fault(field.Start, $"more than {HoconParser.MaxLevels} references lead to {field.Name}");
        _open.Add(definition);
        value = Join(definition, field.Value);
        _open.RemoveAt(_open.Count - 1);
        if (definition.NeedsSection && value is not (null or Section))
            throw source.Fault(field.Start, Mixed(field));
        return _values[definition] = value is null ? null : value with { Place = source.Place(field.Start) };
    }

    private ConfigValue? Join(Definition within, IReadOnlyList<ValuePart> parts)
    {
        var set = parts.Select(part => (IsBlank: part is BlankPart, Value: ValueOf(within, part)))
            .Where(part => part.Value is not null).ToList();
        var solid = set.Where(part => !part.IsBlank).Select(part => part.Value!).ToList();
        if (solid.Count == 0)
            return null;
        if (solid.TrueForAll(value => value is Section))
            return solid.Aggregate((earlier, later) => later.Over(earlier));
        if (solid.TrueForAll(value => value is ListValue))
            return new ListValue([.. solid.Cast<ListValue>().SelectMany(list => list.Elements)]);
        if (!solid.TrueForAll(value => value is TextValue))
        {
            var field = within.Field;
            var isAdding = field.Adds && ReferenceEquals(parts, field.Value);
            throw source.Fault(field.Start, isAdding ? $"{field.Name} must be a list to use +=" : Mixed(field));
        }

        var inner = set[set.FindIndex(part => !part.IsBlank)..(set.FindLastIndex(part => !part.IsBlank) + 1)];
        return new TextValue(string.Concat(inner.Select(part => ((TextValue)part.Value!).Text)));
    }

    private ConfigValue? ValueOf(Definition within, ValuePart part) => part switch
    {
        TextPart text => new TextValue(text.Text),
        BlankPart blank => new TextValue(blank.Text),
        ReferencePart reference => Follow(reference),
        ListPart list => ListOf(within, list),
        ObjectPart section => SectionOf(section),
    };

    private ListValue ListOf(Definition within, ListPart list)
    {
        var isOutermost = _inList.Add(within);
        var value = new ListValue([.. list.Elements.Select(element => Join(within, element)).OfType<ConfigValue>()]);
        if (isOutermost)
            _inList.Remove(within);
        return value;
    }

    /// <summary>Only an object in a list has fields. No path leads to them, so none has a former value.</summary>
    private ConfigValue SectionOf(ObjectPart part)
    {
        var definitions = Definition.Of(part.Fields);
        return definitions.Find(definition => definition.Field.Adds) is { Field: var adding }
            ? throw source.Fault(adding.Start, "+= cannot be used within a list: give the whole list with =")
            : Merge(definitions);
    }

    private ConfigValue? Follow(ReferencePart reference)
    {
        var own = _all.Find(definition => _open.Contains(definition) && definition.Touches(reference.Path)
            && definition.Field.Path.Count <= reference.Path.Count && !_inList.Contains(definition)
            && !IsOverridden(definition, reference.Path));
        var value = Find(reference.Path, own?.Earlier ?? _all.Count) ?? outside(reference);
        if (value is not null || reference.IsOptional)
            return (value as Section)?.Opened() ?? value;
        throw own is not null ? RefersToItself(own) : source.Fault(
            reference.Start, $"${{{reference.Name}}} is neither a key nor an environment variable");
    }

    /// <summary>Merges the definitions of a key, the last one first, until earlier ones cannot matter.</summary>
    /// <param name="count">How many definitions of the text are seen.</param>
    private ConfigValue? Find(IReadOnlyList<string> path, int count)
    {
        var root = Section.Empty;
        for (var next = count; next > 0 && !root.Decides(path);)
        {
            var definition = _all[--next];
            if (!definition.Touches(path))
                continue;
            if (_open.Contains(definition))
                throw RefersToItself(definition);
            root = (Section)root.Over(ValueOf(definition)?.Under(definition.Field.Path));
        }

        return root.At(path);
    }

    /// <summary>
    /// Whether another field's reference needs no look back, since a later field gives the key a plain text.
    /// </summary>
    private bool IsOverridden(Definition open, IReadOnlyList<string> path) => open != _open[^1]
        && _all.SkipWhile(other => other != open).Any(later => later.Field.Path.SequenceEqual(path)
            && later.Field.Value.All(part => part is TextPart or BlankPart));

    private SettingsException RefersToItself(Definition definition) =>
        source.Fault(definition.Field.Start, $"{definition.Field.Name} refers to itself");
}
