using KvCommands.Transactions;

namespace KvCommands.Tests.Transactions;

public sealed class TransactionSlipTests
{
    [Theory]
    [InlineData("60s")]
    [InlineData("1m")]
    [InlineData("60000ms")]
    public void A_ttl_is_read_in_its_unit(string ttl) =>
        Assert.Equal(TimeSpan.FromMinutes(1), Put($"'text':'','ttl':'{ttl}'").Lifetime);

    [Theory]
    [InlineData("60")]
    [InlineData("3600")]
    [InlineData("6e4")]
    [InlineData("'60000'")]
    public void A_ttl_without_a_unit_is_refused(string ttl) =>
        Assert.Contains("its unit", Assert.Throws<CommandFailure>(() => Put($"'text':'','ttl':{ttl}")).Message);

    [Theory]
    [InlineData("0")]
    [InlineData("'0s'")]
    public void A_ttl_of_zero_never_ends_as_over_HTTP(string ttl) =>
        Assert.Null(Put($"'text':'','ttl':{ttl}").Lifetime);

    [Theory]
    [InlineData("'valueBase64':'hello'", "use 'text'")]
    [InlineData("'value':'MTAw'", "Rename it to 'text' or 'valueBase64'")]
    [InlineData("'value':1000", "Rename it to 'text' or 'valueBase64'")]
    [InlineData("'text':'','ifValue':'true'", "Rename it to 'ifText' or 'ifValueBase64'")]
    [InlineData("'text':'','ttl':'1w'", "ms, s, m, h or d")]
    public void A_refusal_names_the_right_way(string members, string advice) =>
        Assert.Contains(advice, Assert.Throws<CommandFailure>(() => Put(members)).Message);

    private static KvOperation Put(string members)
    {
        var json = $$"""{'operations':[{'op':'put','key':'a',{{members}} }]}""".Replace('\'', '"');
        return Assert.Single(TransactionInput.Read(Encoding.UTF8.GetBytes(json)));
    }
}
