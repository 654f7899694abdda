using System.Text.RegularExpressions;
using CliWrap;

namespace KvCluster.Tests.Publishing;

/// <summary>The manual that comes with the programs.</summary>
[Collection(nameof(Packages))]
[Needs(Need.Packages)]
public sealed class PackedManualTests(Packages packages)
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Help_names_a_folder_with_the_whole_manual(bool isStandalone)
    {
        var program = isStandalone ? packages.StandaloneNode : packages.Node;
        var manual = ManualOf(program);

        Assert.StartsWith(Path.GetDirectoryName(program), manual);
        Assert.Equal(FilesIn(Repository.PathOf("docs")), FilesIn(Path.Combine(manual, "docs")));
    }

    [Fact]
    public void Links_lead_to_packed_files_and_source_code_is_named_by_its_path()
    {
        var manual = ManualOf(packages.Node);
        var targets = (
            from page in Directory.GetFiles(manual, "*.md", SearchOption.AllDirectories)
            let prose = Regex.Replace(File.ReadAllText(page), "(?ms)^```.*?^```", "")
            from link in Regex.Matches(prose, """(?<=\]\(|<img src=")[\w./-]+(?=[#)"])""")
            select Path.GetFullPath(link.Value, Path.GetDirectoryName(page)!)).ToHashSet();

        Assert.All(targets, target => Assert.True(File.Exists(target), $"there is no {target}"));
        Assert.Contains(Path.Combine(manual, "hocon/reference.conf"), targets);
        Assert.Contains(Path.Combine(manual, "docs/web-page.png"), targets);
        Assert.Contains("Entry (`src/KvMessages/Entry.cs`)", File.ReadAllText(Path.Combine(manual, "ARCHITECTURE.md")));
    }

    [Fact]
    public void The_build_of_the_image_is_given_every_file_of_the_manual()
    {
        var patterns = File.ReadLines(Repository.PathOf(".dockerignore"))
            .Where(line => line.StartsWith('!'))
            .Select(line => Regex.Escape(line[1..]).Replace(@"\*", "[^/]*", StringComparison.Ordinal));
        var given = new Regex($"^({string.Join('|', patterns)})(/|$)");

        Assert.All(FilesIn(ManualOf(packages.Node)), file => Assert.Matches(given, file));
    }

    private static string ManualOf(string program)
    {
        var help = Cli.Wrap(program).WithArguments("help").Succeed();
        var line = Regex.Match(help, "The manual starts at (.+)/docs/README.md");
        Assert.True(line.Success, help);
        return line.Groups[1].Value;
    }

    private static IEnumerable<string> FilesIn(string folder) => Directory
        .GetFiles(folder, "*", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(folder, file)).Order(StringComparer.Ordinal);
}
