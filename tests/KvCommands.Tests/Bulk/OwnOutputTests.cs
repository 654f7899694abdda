using KvCommands.Bulk.Import;

namespace KvCommands.Tests.Bulk;

/// <summary>Imports what the product has printed. In these lines, ' stands for " and # for a version.</summary>
public sealed class OwnOutputTests
{
    private const string Doubtful = "{'key':'a','value':'aGk=',#}\n";
    private const string Summary = "{'complete':true,'count':1}";

    private readonly List<string> _notes = [];

    [Theory]
    [InlineData("{'key':'a','value':'aGk='}", "a=aGk=")]
    [InlineData("{'key':'a','value':'aGk=','version':3}", "a=aGk=")]
    [InlineData("{'key':'a','value':'',#}", "a=")]
    [InlineData(Doubtful + "{'key':'b','value':'not found',#}", "a=aGk= b=not found")]
    [InlineData(Doubtful + "{'key':'b','valueBase64':'aGk=',#}", "a=aGk= b=hi")]
    [InlineData(Doubtful + "{'key':'b','value':'1000',#,'expiresAt':'2030-01-31T12:00:00Z'}", "a=aGk= b=1000")]
    [InlineData(Doubtful + Summary, "a=hi")]
    [InlineData(Doubtful + "{'complete':true,'count':1,'leftOut':['c:1']}", "a=hi")]
    [InlineData(Doubtful + "{'key':'b','text':'1000',#}", "a=hi b=1000")]
    [InlineData(Doubtful + "{'key':'b',#,'expiresAt':1896091200000,'value':'aGk='}", "a=hi b=hi")]
    [InlineData("{'key':'a','status':200,#,'value':'aGk='}", "a=hi")]
    [InlineData("{'entries':[{'key':'a',#,'value':'aGk='}],'next':'a'}\n{'entries':[]}", "a=hi")]
    [InlineData("{'entries':[{'key':'a',#,'size':4,'text':'1000'}]}", "a=1000")]
    public void Lines_whose_source_is_certain_give_their_values_without_a_note(string lines, string entries)
    {
        Assert.Equal(entries, string.Join(' ', Read(lines).Show()));
        Assert.Empty(_notes);
    }

    [Theory]
    [InlineData("{'entries':[{'key':'a',#,'value':'aGk='}],'next':'a'}", "a=hi", "more pages")]
    [InlineData("{'entries':[],'folders':['a/']}", "", "without a delimiter")]
    public void A_doubt_is_noted_once(string lines, string entries, string advice)
    {
        Assert.Equal(entries, string.Join(' ', Read(lines).Show()));
        Assert.Contains(advice, Assert.Single(_notes));
    }

    [Fact]
    public void The_user_can_settle_the_doubt()
    {
        Assert.Equal(["a=hi"], Read(Doubtful, ValueForm.Base64).Show());
        Assert.Equal(["a=aGk="], Read(Doubtful, ValueForm.Text).Show());
        Assert.Empty(_notes);
    }

    [Fact]
    public void Without_an_early_proof_import_stops_and_asks_for_the_form() => Assert.Contains(
        "add --values base64",
        Assert.Throws<InvalidDataException>(() => Read(string.Concat(Enumerable.Repeat(Doubtful, 2000)) + Summary))
            .Message);

    [Fact]
    public void An_expiry_of_the_HTTP_API_counts_milliseconds() => Assert.Equal(
        DateTimeOffset.UnixEpoch.AddSeconds(2), Read("{'key':'a',#,'expiresAt':2000,'text':''}")[0].ExpiresAt);

    [Theory]
    [InlineData("{'key':'a','value':'','expiresAt':1896091200}", "must be a string")]
    [InlineData("{'key':'a',#,'value':'','expiresAt':999999999999999999}", "Unix milliseconds")]
    [InlineData("{'key':'a','value':'','text':''}", "both 'value' and 'text'")]
    [InlineData("{'entries':[{'key':'a','value':'test'}]}", "'entries' is unknown")]
    [InlineData("{'entries':[{'key':'a',#}]}", "values=1")]
    [InlineData("{'event':'delete','key':'a'}", "does not replay a watch")]
    public void What_is_no_entry_is_named(string line, string cause) =>
        Assert.Contains(cause, Assert.Single(Read(line)).Problem);

    private List<Item> Read(string lines, ValueForm? form = null)
    {
        var json = lines.Replace("#", "'version':'1a1fc30134807e32'").Replace('\'', '"');
        using var input = new ImportInput(new MemoryStream(Cells.Utf8.GetBytes(json)), null, Inputs.Limit, null, form)
        {
            AllowsMissingKeys = true,
            AllowsLostExpiry = true,
        };
        return [.. input.Read(_notes.Add)];
    }
}
