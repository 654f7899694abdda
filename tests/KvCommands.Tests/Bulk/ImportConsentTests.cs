using KvCommands.Bulk.Import;

namespace KvCommands.Tests.Bulk;

/// <summary>Inputs that lack keys or an expiry. In these lines, ' stands for " and # for a version.</summary>
public sealed class ImportConsentTests
{
    private const string MissingKeys = "--allow-missing-keys";
    private const string LostExpiry = "--allow-lost-expiry";
    private const string Leased = "{'kvs':[{'key':'YQ==','value':'aGk=','lease':7}]}";

    [Theory]
    [InlineData("{'kvs':[{'key':'YQ==','value':'aGk='}],'more':true}", MissingKeys)]
    [InlineData("{'entries':[{'key':'a',#,'value':'aGk='}],'next':'a'}", MissingKeys)]
    [InlineData("{'entries':[{'key':'a',#,'value':'aGk='}],'folders':['b/']}", MissingKeys)]
    [InlineData("{'kvs':[{'key':'YQ==','value':'aGk='}],'more':true,'count':2} {'header':{}}", MissingKeys)]
    [InlineData(Leased, LostExpiry)]
    [InlineData("{'key':'a','value':'aGk=',#}\n{'complete':true,'count':1}", LostExpiry)]
    [InlineData("{'key':'a','text':'hi',#}", LostExpiry)]
    [InlineData("{'key':'a',#,'text':'hi'}", LostExpiry)]
    [InlineData("{'key':'a',#,'expiresAt':null,'text':'hi'}", LostExpiry)]
    public void The_import_stops_until_the_option_that_it_names_is_given(string text, string option)
    {
        var other = option == MissingKeys ? LostExpiry : MissingKeys;

        Assert.Contains($"add {option}.", Assert.Throws<InvalidDataException>(() => Read(text, other)).Message);
        Assert.Equal(["a=hi"], Read(text, option));
    }

    [Theory]
    [InlineData("{'kvs':[{'key':'YQ==','value':'aGk=','lease':0}],'more':false}")]
    [InlineData("{'kvs':[],'more':true,'count':1} {'kvs':[{'key':'YQ==','value':'aGk='}],'count':'1'}")]
    [InlineData("{'entries':[{'key':'a',#,'value':'aGk='}]}")]
    [InlineData("{'entries':[{'key':'a','value':'aGk=',#}]}")]
    [InlineData("{'key':'a','status':200,'text':'hi',#}")]
    [InlineData("{'key':'a','value':'hi',#}")]
    public void An_input_that_loses_nothing_needs_no_option(string text) => Assert.Equal(["a=hi"], Read(text));

    [Fact]
    public void Lines_of_which_one_shows_its_expiry_are_no_range() => Assert.Equal(
        ["a=hi", "b=hi"], Read("{'key':'a','text':'hi',#}\n{'expiresAt':1896091200000,'key':'b','text':'hi',#}"));

    [Fact]
    public void A_lease_outside_the_prefix_needs_no_option() => Assert.Single(Read(Leased, prefix: "b"));

    private static string[] Read(string text, string option = "", string prefix = "")
    {
        var json = text.Replace("#", "'version':'1a1fc30134807e32'").Replace('\'', '"');
        using var input = new ImportInput(new MemoryStream(Cells.Utf8.GetBytes(json)), null, Inputs.Limit, null, null)
        {
            Prefix = prefix,
            AllowsMissingKeys = option == MissingKeys,
            AllowsLostExpiry = option == LostExpiry,
        };
        return input.Read(_ => { }).Show();
    }
}
