// A set of tests, as a filter of `dotnet test`. That syntax cannot negate a group, so each filter carries its opposite.
sealed record Filter(string Text, string Opposite)
{
    // tests/KvTesting/Needs gives the traits.
    public static Filter Trait(string name, string value) => new($"{name}={value}", $"{name}!={value}");

    public static Filter Needs(params string[] anyOf) => Any(anyOf.Select(need => Trait("Needs", need)));

    public static Filter Name(string part) => new($"FullyQualifiedName~{part}", $"FullyQualifiedName!~{part}");

    public static Filter Any(IEnumerable<Filter> filters) => filters.Aggregate((left, right) => left | right);

    public static Filter operator !(Filter filter) => new(filter.Opposite, filter.Text);

    public static Filter operator &(Filter left, Filter right) =>
        new($"({left.Text}&{right.Text})", $"({left.Opposite}|{right.Opposite})");

    public static Filter operator |(Filter left, Filter right) => !(!left & !right);
}
