using System.Text.RegularExpressions;
using static Style.Tests.Finding;

namespace Style.Tests;

/// <summary>Every reference to a document leads somewhere, and every page of the manual can be found.</summary>
public sealed class LinkTests
{
    private const string Index = "docs/README.md";

    private static readonly Dictionary<string, MarkdownPage> Pages = SourceTree.All
        .Where(file => file.Path.EndsWith(".md", StringComparison.Ordinal))
        .ToDictionary(file => file.Path, file => new MarkdownPage(file));

    [Fact]
    public void Relative_links_lead_to_files() => AssertNone(
        from page in Pages.Values
        from link in page.Links
        where !Exists(link.Path)
        select page.File.At(link.Line, $"there is no {link.Path}"));

    [Fact]
    public void Anchors_lead_to_headings() => AssertNone(
        from page in Pages.Values
        from link in page.Links
        where link.Anchor != "" && Pages.TryGetValue(link.Path, out var target) && !target.Anchors.Contains(link.Anchor)
        select page.File.At(link.Line, $"{link.Path} has no heading for #{link.Anchor}"));

    [Fact]
    public void The_index_has_every_page() => AssertNone(
        from page in Pages.Values
        where page.File.IsUnder("docs") && page.File.Path != Index
        where !Pages[Index].Links.Any(link => link.Path == page.File.Path)
        select page.File.At(0, $"{Index} has no link to this page"));

    // The files of past releases are frozen, and name the pages of their time.
    [Fact]
    public void Pages_that_messages_and_comments_name_exist() => AssertNone(
        from file in SourceTree.All.Concat(SourceTree.Deployment).Concat(SourceTree.Go)
        where !file.IsUnder("tests/Released")
        from line in file.Lines.Index()
        from path in Regex.Matches(line.Item, @"(?<!\w/)\bdocs/[\w/-]+\.\w+")
        where !Exists(path.Value)
        select file.At(line.Index, $"there is no {path}"));

    [Fact]
    public void Links_are_found_in_tables_but_not_in_code_and_are_resolved_from_their_page()
    {
        var page = new MarkdownPage(new SourceFile("a/b/page.md", """
            ## A `--flag`: `/v0/keys`

            [here](#top), `[code](no.md)`, [elsewhere](https://localhost/no.md)

            | column |
            |---|
            | [there](../other.md) |
            """));

        Assert.Equal([(2, "a/b/page.md", "top"), (6, "a/other.md", "")], page.Links);
        Assert.Equal("a---flag-v0keys", Assert.Single(page.Anchors));
    }

    private static bool Exists(string path) => Path.Exists(Repository.PathOf(path));
}
