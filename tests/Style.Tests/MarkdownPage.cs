using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Style.Tests;

/// <summary>The links and anchors of a Markdown file, as GitHub renders it.</summary>
internal sealed class MarkdownPage(SourceFile file)
{
    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).UsePreciseSourceLocation().Build();

    private static readonly Uri Root = new("repository://root/");

    private readonly MarkdownDocument _document = Markdown.Parse(file.Text, Pipeline);

    public SourceFile File => file;

    /// <summary>The relative links and images, with paths from the repository's root. An anchor may be empty.</summary>
    public IEnumerable<(int Line, string Path, string Anchor)> Links =>
        from link in _document.Descendants<LinkInline>()
        let target = new Uri(new Uri(Root, file.Path), link.Url)
        where target.Scheme == Root.Scheme
        select (
            link.Line,
            target.GetComponents(UriComponents.Path, UriFormat.Unescaped),
            target.GetComponents(UriComponents.Fragment, UriFormat.Unescaped));

    public IEnumerable<string?> Anchors =>
        _document.Descendants<HeadingBlock>().Select(heading => heading.GetAttributes().Id);
}
