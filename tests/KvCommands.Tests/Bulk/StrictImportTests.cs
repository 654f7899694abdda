using System.IO.Pipelines;
using KvCommands.Bulk.Import;

namespace KvCommands.Tests.Bulk;

public sealed class StrictImportTests
{
    private static readonly string Rows = "key,value\n" + string.Concat(Enumerable.Repeat("a,\" 1\"\n", 20_000));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_flawless_input_is_whole_after_its_check(bool isPipe)
    {
        using var input = Open(Rows, isPipe);

        input.RequireFlawless();

        Assert.Equal(Enumerable.Repeat("a= 1", 20_000), input.Read(Assert.Fail).Show());
    }

    [Theory]
    [InlineData("b, 2", "Line 20002: The space after ',' is a part of ' 2'")]
    [InlineData("b, \"2, 3\"", "Remove the space after each ','")]
    [InlineData("b", "Line 20002: It has 1 of the header's 2 cells")]
    public void A_flaw_in_the_last_line_is_found_in_advance(string row, string cause) =>
        Assert.Contains(cause, Refusal(Rows + row));

    [Theory]
    [InlineData("", "The input is empty")]
    [InlineData("""{"kvs":[{"key":"YQ==","value":"YQ==","lease":7}]}""", "The key 'a' had an etcd lease")]
    public void Each_warning_is_a_refusal(string text, string cause) => Assert.Contains(cause, Refusal(text));

    private static string Refusal(string text)
    {
        using var input = Open(text, isPipe: true);
        return Assert.Throws<CommandFailure>(() => input.RequireFlawless()).Message;
    }

    private static ImportInput Open(string text, bool isPipe)
    {
        var file = new MemoryStream(Encoding.UTF8.GetBytes(text));
        return new(isPipe ? PipeReader.Create(file).AsStream() : file, null, Inputs.Limit, null, null);
    }
}
