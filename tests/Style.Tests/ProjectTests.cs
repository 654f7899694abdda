using System.Text.RegularExpressions;
using System.Xml.Linq;
using static Style.Tests.Finding;

namespace Style.Tests;

/// <summary>The projects, and what the documents say about building them.</summary>
public sealed class ProjectTests
{
    [Fact]
    public void The_solution_has_every_project()
    {
        var solution = SourceTree.File("Akka.Kv.sln").Text.Replace('\\', '/');
        AssertNone(SourceTree.Projects("src", "tests", "bench", "build")
            .Where(project => !solution.Contains($"\"{project.Path}\"", StringComparison.Ordinal))
            .Select(project => project.At(0, "the project is not in Akka.Kv.sln")));
    }

    // A test run passes a project without a test in silence.
    [Fact]
    public void Every_test_project_has_a_test() => AssertNone(
        from project in SourceTree.Projects("tests")
        where !XDocument.Parse(project.Text).Descendants("IsTestProject").Any(property => property.Value == "false")
        where !SourceTree.CSharp(project.Path[..project.Path.LastIndexOf('/')])
            .SelectMany(file => file.Nodes<AttributeSyntax>())
            .Any(attribute => attribute.Name.ToString() is "Fact" or "Theory")
        select project.At(0, "the project has no [Fact] or [Theory]"));

    [Fact]
    public void The_Go_client_requires_no_other_module() =>
        Assert.DoesNotContain("require", File.ReadAllText(Repository.PathOf("clients/go/go.mod")));

    [Fact]
    public void Documents_name_targets_that_the_build_script_has()
    {
        var targets = Regex.Matches(File.ReadAllText(Repository.PathOf("build.cake")), @"(?m)^Task\(""([a-z-]+)""\)")
            .Select(task => task.Groups[1].Value)
            .ToList();

        Assert.Equal(
            ["bench", "build", "docs", "pack", "pack-go", "pack-js", "pack-python", "release", "run", "test", "upload"],
            targets.Order());
        AssertNone(
            from document in SourceTree.All
            where document.Path.EndsWith(".md", StringComparison.Ordinal)
            from line in document.Lines.Index()
            from command in Regex.Matches(line.Item, @"(?:\./build\.sh|build\.cmd) +([a-z][\w-]*)")
            where !targets.Contains(command.Groups[1].Value)
            select document.At(line.Index, $"{command}: build.cake has only {string.Join(", ", targets)}"));
    }
}
