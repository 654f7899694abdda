namespace KvNode.Settings.Hocon;

/// <summary>An immutable value of a configuration, with all references resolved.</summary>
internal closed record ConfigValue
{
    /// <summary>File and line; null = unknown, or a section that only the keys below it name.</summary>
    public string? Place { get; init; }

    /// <summary>The result of assigning this value to a key that had <paramref name="weaker"/>.</summary>
    public virtual ConfigValue Over(ConfigValue? weaker) => this;

    /// <summary>The value at a path below this one; null = there is none.</summary>
    public ConfigValue? At(IEnumerable<string> path) =>
        path.Aggregate((ConfigValue?)this, (value, key) => (value as Section)?.Items.GetValueOrDefault(key));

    /// <summary>The root that holds only this value, at the path.</summary>
    public ConfigValue Under(IEnumerable<string> path) =>
        path.Reverse().Aggregate(this, (value, key) => new Section(new() { [key] = value }));
}

internal sealed record TextValue(string Text) : ConfigValue;

internal sealed record ListValue(IReadOnlyList<ConfigValue> Elements) : ConfigValue;

/// <param name="Items">In the order of their first mention. Never changed.</param>
internal sealed record Section(OrderedDictionary<string, ConfigValue> Items) : ConfigValue
{
    public static Section Empty { get; } = new(new OrderedDictionary<string, ConfigValue>());

    /// <summary>The key had a text or a list before, which hides all still earlier sections.</summary>
    public bool IsClosed { get; init; }

    public override ConfigValue Over(ConfigValue? weaker)
    {
        if (IsClosed || weaker is null)
            return this;
        if (weaker is not Section earlier)
            return this with { IsClosed = true };
        var items = new OrderedDictionary<string, ConfigValue>(earlier.Items);
        foreach (var (key, value) in Items)
            items[key] = value.Over(items.GetValueOrDefault(key));
        return earlier with { Items = items, Place = Place ?? earlier.Place };
    }

    /// <summary>Whether no weaker value can change what is at the path.</summary>
    public bool Decides(IEnumerable<string> path)
    {
        ConfigValue? value = this;
        foreach (var key in path)
        {
            if (value is not Section { IsClosed: false } section)
                break;
            value = section.Items.GetValueOrDefault(key);
        }

        return value is not (null or Section { IsClosed: false });
    }

    /// <summary>A copy for use under another key, where it hides nothing.</summary>
    public Section Opened() => this with
    {
        IsClosed = false,
        Items = new(Items.Select(item =>
            KeyValuePair.Create(item.Key, (item.Value as Section)?.Opened() ?? item.Value))),
    };
}
