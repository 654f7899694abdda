using KvNode.Commands;

namespace KvNode.Tests.Commands;

/// <summary>What somebody types who has not read the manual.</summary>
public sealed class FirstWordsTests
{
    [Theory]
    [InlineData("", 2)]
    [InlineData("help", 0)]
    [InlineData("--help", 0)]
    public async Task The_overview_has_every_command_an_example_pbm_and_the_manual(string line, int exitCode)
    {
        var said = await RunAsync(line, exitCode);

        Assert.All(
            CommandLine.Create().Subcommands.Where(command => !command.Hidden),
            command => Assert.Contains($"\n  {command.Name} ", said));
        Assert.Matches("(?s)akka-kv put greeting.*pbm help kv.*docs/README.md in the repository", said);
    }

    [Theory]
    [InlineData("help put", "--if-absent")]
    [InlineData("help snapshot save", "--s3-addressing")]
    [InlineData("help completion -- bash", "Usage:")]
    public async Task Help_describes_a_command_and_never_runs_it(string line, string part) =>
        Assert.Contains(part, await RunAsync(line, 0));

    [Theory]
    [InlineData("SET a 2", "akka-kv put")]
    [InlineData("del a", "akka-kv delete")]
    [InlineData("ls", "akka-kv list")]
    [InlineData("incr a", "akka-kv increment")]
    [InlineData("txn", "akka-kv transaction")]
    [InlineData("member list", "pbm")]
    [InlineData("lsit", "Did you mean 'list'?")]
    [InlineData("gte a", "Did you mean 'get'?")]
    [InlineData("snapshot svae", "Did you mean 'save'?")]
    [InlineData("\e[2J", @"'\x1b[2J' is not a command of akka-kv. The commands are run, ")]
    [InlineData("--url http://ring.invalid get a", "put them after 'get'")]
    [InlineData("get --prefix a/", "akka-kv list PREFIX --values")]
    [InlineData("get a --endpoints=ring.invalid", "Did you mean --url?")]
    [InlineData("put a 1 --tll 1s", "Did you mean --ttl?")]
    [InlineData("put a 1 EX 60", "use --ttl")]
    [InlineData("list a/ --prefix", "The prefix follows its option")]
    [InlineData("get", "See akka-kv get --help")]
    public async Task A_wrong_guess_is_told_the_right_way(string line, string advice) =>
        Assert.Contains(advice, await RunAsync(line, 2));

    private static async Task<string> RunAsync(string line, int exitCode)
    {
        using StringWriter output = new(), errors = new();
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(exitCode, await CommandLine.RunAsync(words, new() { Output = output, Error = errors }));
        return (exitCode == 0 ? output : errors).ToString();
    }
}
