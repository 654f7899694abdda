using System.Xml.Linq;
using Microsoft.CodeAnalysis.CSharp;

namespace Style.Tests.Dependencies;

/// <summary>A type as the compiler reads it in its file.</summary>
/// <param name="Uses">The types that it names, or whose members it names, anywhere in its text.</param>
internal sealed record DeclaredType(TypeName Name, string Path, IReadOnlyList<TypeName> Uses)
{
    /// <summary>What the build adds to each project.</summary>
    private const string GlobalUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Version = KvMessages.Version;
        """;

    /// <summary>This process can load all that the projects reference.</summary>
    private static readonly PortableExecutableReference[] Libraries =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
            .Split(System.IO.Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    public static IEnumerable<DeclaredType> AllOf(string project) => AllOf(
        project, [.. SourceTree.CSharp($"src/{project}")], SourceTree.File($"src/{project}/{project}.csproj").Text);

    /// <param name="projectFile">The text of the project, whose <c>Using</c> items apply to all files.</param>
    public static IEnumerable<DeclaredType> AllOf(string project, IReadOnlyList<SourceFile> files, string projectFile)
    {
        var usings = GlobalUsings + string.Concat(
            from item in XDocument.Parse(projectFile).Descendants("Using")
            where item.Attribute("Alias") is null
            select $"global using {item.Attribute("Include")!.Value};");
        var compilation = CSharpCompilation.Create(
            project,
            files.Select(file => file.Syntax.SyntaxTree).Append(CSharpSyntaxTree.ParseText(usings)),
            Libraries.Where(library => System.IO.Path.GetFileNameWithoutExtension(library.FilePath) != project));
        return
            from file in files
            let model = compilation.GetSemanticModel(file.Syntax.SyntaxTree)
            from declaration in file.Nodes<MemberDeclarationSyntax>()
            where declaration is (BaseTypeDeclarationSyntax or DelegateDeclarationSyntax)
                and not ExtensionBlockDeclarationSyntax
            let type = (INamedTypeSymbol)model.GetDeclaredSymbol(declaration)!
            select new DeclaredType(TypeName.Of(type), file.Path, [.. UsedBy(declaration, model)]);
    }

    private static IEnumerable<TypeName> UsedBy(SyntaxNode declaration, SemanticModel model) => declaration
        .DescendantNodes()
        .Where(node => node is SimpleNameSyntax or ImplicitObjectCreationExpressionSyntax)
        .Select(node => model.GetSymbolInfo(node).Symbol)
        .Select(symbol => symbol as INamedTypeSymbol ?? symbol?.ContainingType)
        .OfType<INamedTypeSymbol>()
        .Where(type => type.TypeKind != TypeKind.Error)
        .Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default)
        .Select(TypeName.Of);
}
