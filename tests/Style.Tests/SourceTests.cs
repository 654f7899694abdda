using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using static Style.Tests.Finding;

namespace Style.Tests;

/// <summary>The style rules of CONTRIBUTING.md that the analyzers of the build cannot check.</summary>
public sealed class SourceTests
{
    private static readonly string[] Generators =
        ["LoggerMessage", "GeneratedRegex", "JsonSerializable", "LibraryImport"];

    private static IEnumerable<SourceFile> Code => SourceTree.CSharp("src", "tests", "bench");

    private static IEnumerable<SourceFile> AllLanguages => Code.Concat(SourceTree.Python).Concat(SourceTree.Go);

    [Fact]
    public void A_file_has_at_most_400_lines() => AssertNone(
        from file in AllLanguages
        where file.Lines.Count > 400
        select file.At(400, $"the file has {file.Lines.Count} lines"));

    [Fact]
    public void A_line_has_at_most_120_columns() => AssertNone(
        from file in AllLanguages
        from line in file.Lines.Index()
        let columns = line.Item.Replace("\t", "    ", StringComparison.Ordinal).Length
        where columns > 120
        select file.At(line.Index, $"the line has {columns} columns"));

    [Fact]
    public void There_are_no_regions() => AssertNone(
        from file in Code
        let region = file.Syntax.GetFirstDirective(directive => directive is RegionDirectiveTriviaSyntax)
        where region is not null
        select file.At(region, "make the region a class"));

    [Fact]
    public void A_type_is_partial_only_for_a_generator() => AssertNone(
        from file in Code
        from type in file.Nodes<TypeDeclarationSyntax>()
        where type.Modifiers.Any(SyntaxKind.PartialKeyword)
            && !type.DescendantNodes().OfType<AttributeSyntax>().Any(mark => Generators.Contains(NameOf(mark.Name)))
        select file.At(type, $"{type.Identifier} is partial"));

    [Fact]
    public void An_empty_catch_says_why() => AssertNone(
        from file in Code
        from clause in file.Nodes<CatchClauseSyntax>()
        where string.IsNullOrWhiteSpace(clause.Block.ToString()[1..^1])
        select file.At(clause, "the exception is swallowed"));

    [Fact]
    public void No_file_allows_itself_a_banned_call() => AssertNone(
        from file in Code
        where !file.IsUnder("tests/Style.Tests")
        from line in file.Lines.Index()
        where Regex.IsMatch(line.Item, @"RS0030|MA0240|#pragma warning disable\s*(//|$)")
        select file.At(line.Index, "an exception belongs into .editorconfig, with its reason"));

    [Fact]
    public void A_file_that_may_sleep_does_so() => AssertNone(
        from section in Regex.Matches(SourceTree.File(".editorconfig").Text, @"\[(tests/[\w./]+)\][^[]*RS0030")
        let file = SourceTree.File(section.Groups[1].Value)
        where !Regex.IsMatch(file.Text, @"Task\.Delay|Thread\.Sleep")
        select file.At(0, "its exception in .editorconfig is not needed any more"));

    private static string NameOf(TypeSyntax type) =>
        (type is QualifiedNameSyntax qualified ? qualified.Right : type).GetFirstToken().Text;
}
