using System.CommandLine;
using KvCommands.Copies;

namespace KvCommands.Tests.Copies;

public sealed class CopyOptionsTests
{
    [Theory]
    [InlineData("--prefix a/", "a/", "a/")]
    [InlineData("--prefix a/ --to-prefix ''", "a/", "")]
    [InlineData("--prefix '' --to-prefix=-b/", "", "-b/")]
    public void The_new_prefix_is_the_old_one_unless_one_is_given(string line, string from, string to) =>
        Assert.Equal((from, to), CopyCommand.PrefixesIn(Parse(line), Words(line)));

    [Theory]
    [InlineData("--prefix --overwrite --to-prefix b/")]
    [InlineData("--prefix a/ --to-prefix --no-overwrite")]
    [InlineData("--prefix a/ --to-url --to-prefix b/")]
    [InlineData("--prefix a/ --to-prefix b/ --to-url ''")]
    [InlineData("--prefix a/ --to-prefix b/ --to-url")]
    [InlineData("--prefix a/ --to-prefix b/ --to-ca ca.pem")]
    [InlineData("--to-prefix b/")]
    public void A_value_that_is_missing_never_leads_to_another_copy(string line)
    {
        var parsed = Parse(line);
        if (parsed.Errors.Count > 0)
            return;

        var failure = Assert.Throws<CommandFailure>(
            () => (CopyCommand.PrefixesIn(parsed, Words(line)), CopyCommand.OtherRingIn(parsed)));

        Assert.Equal(2, failure.Code);
    }

    [Theory]
    [InlineData("--prefix a\uFFFD/ --to-prefix b/")]
    [InlineData("--prefix a/ --to-prefix b\uFFFD/")]
    public void A_prefix_that_was_damaged_on_its_way_is_refused(string line) =>
        Assert.Contains("not UTF-8", Assert.Throws<CommandFailure>(() => Operands.Check(Parse(line))).Message);

    [Fact]
    public void The_other_ring_gets_nothing_of_the_sources_options()
    {
        var other = CopyCommand.OtherRingIn(
            Parse("--prefix a/ --url https://one;ApiKey=secret --ca one.pem --to-url https://two,https://three"))!;

        Assert.Equal([new("https://two"), new Uri("https://three")], other.Nodes);
        Assert.NotEqual("secret", other.ApiKey);
        Assert.Null(other.CertificateAuthorityFile);
    }

    private static string[] Words(string line) => [.. line.Split(' ').Select(word => word == "''" ? "" : word)];

    private static ParseResult Parse(string line) => CopyCommand.Create().Parse(Words(line));
}
