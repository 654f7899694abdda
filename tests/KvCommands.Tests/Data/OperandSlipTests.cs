namespace KvCommands.Tests.Data;

public sealed class OperandSlipTests
{
    [Fact]
    public void An_at_sign_warns_only_before_the_name_of_a_file()
    {
        var file = typeof(OperandSlipTests).Assembly.Location;

        Assert.Contains("--file", OperandSlips.OfValue($"@{file}"));
        Assert.Null(OperandSlips.OfValue(file));
        Assert.Null(OperandSlips.OfValue("@ada"));
        Assert.Null(OperandSlips.OfValue("@"));
    }

    [Theory]
    [InlineData("app/*", true, true)]
    [InlineData("app/", true, false)]
    [InlineData("app/a", false, false)]
    public void A_pattern_or_folder_warns_where_it_is_taken_literally(string text, bool asKey, bool asPrefix)
    {
        Assert.Equal(asKey, OperandSlips.OfOneKey(text) is not null);
        Assert.Equal(asPrefix, OperandSlips.OfEmptyListing(text) is not null);
    }
}
