using KvCommands.Completion;
using KvNode.Commands;

namespace KvNode.Tests.Commands;

/// <summary>Here, since only the node has the whole command line.</summary>
public sealed class SuggestionsTests
{
    [Theory]
    [InlineData("lo", "local lock", false)]
    [InlineData("comp", "completion", false)]
    [InlineData("snapshot sa", "save", false)]
    [InlineData("secure key li", "list", false)]
    [InlineData("completion ", "bash powershell zsh", false)]
    [InlineData("completion zsh ", "", false)]
    [InlineData("put k --if-a", "--if-absent", false)]
    [InlineData("put k --he", "--help", false)]
    [InlineData("put -- --if-a", "", false)]
    [InlineData("get ", "", false)]
    [InlineData("expire k ", "never", false)]
    [InlineData("get @no-such-file ", "", false)]
    [InlineData("put k --ttl ", "", false)]
    [InlineData("put k --file ", "", true)]
    [InlineData("put k --file=a", "", true)]
    [InlineData("run --config a.conf --config ", "", true)]
    [InlineData("run --data ", "", true)]
    [InlineData("import ", "", true)]
    [InlineData("import --url http://a:1 ", "", true)]
    [InlineData("import a.csv ", "", false)]
    [InlineData("snapshot save ", "", true)]
    [InlineData("snapshot save --s3-addressing ", "path virtual", false)]
    [InlineData("snapshot save --s3-addressing=v", "virtual", false)]
    [InlineData("lock --no-wait ", "", false)]
    [InlineData("lock a -- cat --ttl ", "", true)]
    public void The_end_of_a_line_is_completed_by_what_may_stand_there(string line, string words, bool wantsFiles)
    {
        var given = line.Split(' ');

        var found = Suggestions.For(CommandLine.Create(), given[..^1], given[^1]);

        Assert.Equal((words, wantsFiles), (string.Join(' ', found.Words), found.WantsFiles));
    }
}
