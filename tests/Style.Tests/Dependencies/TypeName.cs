namespace Style.Tests.Dependencies;

/// <param name="FullName">As ArchUnitNET writes it: <c>Namespace.Outer`1+Inner</c>.</param>
internal sealed record TypeName(string Assembly, string FullName)
{
    public static TypeName Of(INamedTypeSymbol type) => new(
        type.ContainingAssembly.Name,
        type.ContainingType is { } outer
            ? $"{Of(outer).FullName}+{type.MetadataName}"
            : $"{type.ContainingNamespace}.{type.MetadataName}");
}
