namespace KvCommands.Tests.Bulk;

/// <summary>Dumps of several responses. Each is written as its keys, a + if it has more, and its count.</summary>
public sealed class EtcdPageTests
{
    [Theory]
    [InlineData("ab+5 cd+3 e1", true)]
    [InlineData("ab+4 bc+3 cd2", true)]
    [InlineData("ab2 x1", true)]
    [InlineData("ab x", true)]
    [InlineData("ab+5 x1", false)]
    [InlineData("ab+5 cd+3", false)]
    [InlineData("ab+5 e1 xy+3", false)]
    [InlineData("ab+3 bc2 xy+3", false)]
    [InlineData("ab+4 bc2", false)]
    [InlineData("ab+3 xy2", false)]
    [InlineData("ab+ c", false)]
    [InlineData("ab+3 c", false)]
    public void A_response_is_the_next_page_only_if_its_count_is_that_of_the_rest(string dump, bool isComplete)
    {
        var notes = new List<string>();

        var items = Inputs.Read(string.Join('\n', dump.Split(' ').Select(Response)), notes).Show();

        Assert.Equal(dump.Where(char.IsLetter).Select(key => $"{key}=hi"), items);
        Assert.Equal(isComplete ? 0 : 1, notes.Count);
        Assert.All(notes, note => Assert.StartsWith("etcd had more keys", note));
    }

    [Theory]
    [InlineData("""{"count":1,"header":{},"kvs":[{"key":"YQ==","value":"aGk="}]}""")]
    [InlineData("{\n  \"count\": \"1\",\n  \"kvs\": [{\"key\": \"YQ==\", \"value\": \"aGk=\"}]\n}")]
    public void A_dump_with_sorted_fields_is_recognized(string dump) =>
        Assert.Equal(["a=hi"], Inputs.Read(dump).Show());

    private static string Response(string page)
    {
        var entries = page.Where(char.IsLetter)
            .Select(key => $$"""{"key":"{{Convert.ToBase64String([(byte)key])}}","value":"aGk="}""");
        var more = page.Contains('+') ? ",\"more\":true" : "";
        var count = char.IsDigit(page[^1]) ? $",\"count\":{page[^1]}" : "";
        return $$"""{"kvs":[{{string.Join(',', entries)}}]{{more}}{{count}}}""";
    }
}
