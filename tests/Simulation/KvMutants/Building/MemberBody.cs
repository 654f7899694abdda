using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace KvMutants.Building;

/// <summary>The code of a method, a constructor, an accessor or a property.</summary>
/// <param name="Span">Where it stands in its file, with its braces or its arrow and semicolon.</param>
/// <param name="Block">The same code as a block.</param>
/// <param name="IsGetter">It is a property's expression, whose block needs an accessor around it.</param>
internal sealed record MemberBody(TextSpan Span, string Block, bool IsGetter = false)
{
    /// <returns>In the order of the file.</returns>
    public static List<MemberBody> AllIn(string source) =>
        [.. CSharpSyntaxTree.ParseText(source).GetRoot().DescendantNodes().Select(Of).OfType<MemberBody>()];

    /// <summary>The file with other text in place of some of its bodies.</summary>
    /// <param name="textOf">Gets a body's index, and returns null to leave the body as it is.</param>
    public static string Replace(string source, List<MemberBody> bodies, Func<int, string?> textOf)
    {
        for (var index = bodies.Count - 1; index >= 0; index--)
        {
            if (textOf(index) is { } text)
                source = source[..bodies[index].Span.Start] + text + source[bodies[index].Span.End..];
        }

        return source;
    }

    private static MemberBody? Of(SyntaxNode node) => node switch
    {
        BlockSyntax { Parent: BaseMethodDeclarationSyntax or AccessorDeclarationSyntax } block =>
            new(block.Span, block.ToString()),
        ArrowExpressionClauseSyntax { Parent: { } member and not LocalFunctionStatementSyntax } arrow => new(
            TextSpan.FromBounds(arrow.SpanStart, member.Span.End),
            $"{{ {(Returns(member) && arrow.Expression is not ThrowExpressionSyntax ? "return " : "")}"
            + $"{arrow.Expression}; }}",
            IsGetter: member is BasePropertyDeclarationSyntax),
        _ => null,
    };

    private static bool Returns(SyntaxNode member) => member switch
    {
        MethodDeclarationSyntax method when method.Modifiers.Any(SyntaxKind.AsyncKeyword) =>
            method.ReturnType is GenericNameSyntax,
        MethodDeclarationSyntax method => method.ReturnType.ToString() != "void",
        AccessorDeclarationSyntax accessor => accessor.IsKind(SyntaxKind.GetAccessorDeclaration),
        _ => member is not ConstructorDeclarationSyntax,
    };
}
