using KvCommands.Transactions;

namespace KvCommands.Tests.Transactions;

public sealed class TransactionSlipTests
{
    private readonly List<string> _warnings = [];

    [Theory]
    [InlineData("value", "1000", true)]
    [InlineData("value", "city", true)]
    [InlineData("value", "not found", true)]
    [InlineData("value", "userName", true)]
    [InlineData("value", "MTAw", false)]
    [InlineData("value", "/w==", false)]
    [InlineData("value", "", false)]
    [InlineData("valueBase64", "1000", false)]
    public void Base64_that_may_be_text_is_decoded_with_a_warning(string member, string given, bool warns)
    {
        Assert.Equal(Convert.FromBase64String(given), Put($"'{member}':'{given}'").Value.ToArray());
        Assert.Equal(warns ? 1 : 0, _warnings.Count);
    }

    [Fact]
    public void The_warning_of_a_condition_names_its_own_members()
    {
        Assert.Equal(Put("'text':'','ifValueBase64':'true'").Condition, Put("'text':'','ifValue':'true'").Condition);
        Assert.Matches(@"^Line 1, operations\[0\]: .*'ifText'.*'ifValueBase64'", Assert.Single(_warnings));
    }

    [Theory]
    [InlineData("60s")]
    [InlineData("1m")]
    [InlineData("60000")]
    public void A_ttl_may_have_a_unit(string ttl) =>
        Assert.Equal(TimeSpan.FromMinutes(1), Put($"'text':'','ttl':'{ttl}'").Lifetime);

    [Fact]
    public void A_ttl_below_a_second_warns_unless_it_has_a_unit()
    {
        Assert.Equal(Put("'text':'','ttl':'60ms'").Lifetime, Put("'text':'','ttl':60").Lifetime);
        Assert.Contains("60s", Assert.Single(_warnings));
    }

    [Fact]
    public void A_ttl_of_zero_never_ends_as_over_HTTP() => Assert.Null(Put("'text':'','ttl':'0s'").Lifetime);

    [Theory]
    [InlineData("'value':'hello'", "use 'text'")]
    [InlineData("'value':1000", "use 'text'")]
    [InlineData("'text':'','ttl':'1w'", "ms, s, m, h or d")]
    public void A_refusal_names_the_right_way(string members, string advice) =>
        Assert.Contains(advice, Assert.Throws<CommandFailure>(() => Put(members)).Message);

    private KvOperation Put(string members)
    {
        var json = $$"""{'operations':[{'op':'put','key':'a',{{members}} }]}""".Replace('\'', '"');
        return Assert.Single(TransactionInput.Read(Encoding.UTF8.GetBytes(json), _warnings));
    }
}
