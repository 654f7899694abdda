using KvCommands.Prefixes;

namespace KvCommands.Tests.Prefixes;

public sealed class DeleteOptionsTests
{
    [Theory]
    [InlineData("--prefix a/", "a/")]
    [InlineData("--dry-run --prefix a/", "a/")]
    [InlineData("--prefix=-old/", "-old/")]
    public void A_prefix_is_taken_as_it_is_given(string line, string prefix) => Assert.Equal(prefix, PrefixIn(line));

    [Theory]
    [InlineData("--prefix ", "is empty")]
    [InlineData("--prefix  --dry-run", "is empty")]
    [InlineData("--prefix --dry-run", "'--dry-run' looks like an option")]
    [InlineData("--prefix= --dry-run", "Is a variable unset?")]
    [InlineData("--prefix --dryrun", "looks like an option")]
    [InlineData("--prefix --url http://a:1", "looks like an option")]
    [InlineData("k --prefix a/", "either a key or --prefix")]
    [InlineData("--prefix my files/", "either a key or --prefix")]
    [InlineData("--prefix a/ --if-version 0000000000000001", "either --if-version or --prefix")]
    public void A_prefix_that_may_not_be_meant_is_refused(string line, string advice) =>
        Assert.Contains(advice, Assert.Throws<CommandFailure>(() => PrefixIn(line)).Message);

    [Theory]
    [InlineData("k --dry-run", "--dry-run needs --prefix")]
    [InlineData("--json", "either a key or --prefix")]
    public void Without_a_prefix_it_needs_a_key_and_has_no_dry_run(string line, string advice)
    {
        var parsed = DeleteCommand.Create().Parse(line.Split(' '));

        Assert.Contains(advice, Assert.Throws<CommandFailure>(() => DeleteCommand.KeyIn(parsed)).Message);
    }

    private static string PrefixIn(string line) =>
        DeleteCommand.PrefixIn(DeleteCommand.Create().Parse(line.Split(' ')), line.Split(' '));
}
