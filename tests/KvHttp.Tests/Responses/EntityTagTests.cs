using KvHttp.Responses;
using Microsoft.Extensions.Primitives;

namespace KvHttp.Tests.Responses;

public sealed class EntityTagTests
{
    private const string Tag = "\"00000000000000ff\"";

    [Fact]
    public void A_tag_is_the_version_in_16_hex_digits_in_quotes()
    {
        Assert.Equal(Tag, EntityTag.Of(new Version(255)));
        Assert.Equal("\"ffffffffffffffff\"", EntityTag.Of(new Version(ulong.MaxValue)));
    }

    [Theory]
    [InlineData(true, Tag)]
    [InlineData(true, "W/" + Tag)]
    [InlineData(true, "*")]
    [InlineData(true, "\"a\", " + Tag)]
    [InlineData(true, "\"a\"", "W/\"b\"  ,  " + Tag + "  ")]
    [InlineData(false)]
    [InlineData(false, "")]
    [InlineData(false, ",,")]
    [InlineData(false, "\"a,*,b\"")]
    [InlineData(false, "00000000000000ff")]
    [InlineData(false, "\"00000000000000fe\"")]
    [InlineData(false, "\"00000000000000FF\"")]
    public void A_condition_matches_if_one_of_its_tags_does(bool matches, params string[] lines) =>
        Assert.Equal(matches, EntityTag.Matches(new StringValues(lines), Tag));
}
