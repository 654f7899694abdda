using KvHttp.Queries;

namespace KvHttp.Tests.Queries;

public sealed class QueryReaderTests
{
    private const int MaxLimit = 50;

    [Theory]
    [InlineData("?limit=0&values=2", "limit must be a number from 1 to 50")]
    [InlineData("?values=2&limit=0", "values must be 1, true, 0 or false")]
    [InlineData("?limit=0&limit=1", "limit must be a number from 1 to 50")]
    [InlineData("?limit=1&limit=0", "limit is given twice")]
    [InlineData("?limit=1&values=2&limit=1", "values must be 1, true, 0 or false")]
    [InlineData("?limit=1&limit=1&values=2&limit=1", "limit is given twice")]
    [InlineData("?prefix=&%70refix=", "prefix is given twice")]
    [InlineData("?view=0000000000000001&delimiter=/&sizes=", "sizes must be 1, true, 0 or false")]
    [InlineData("?other=%&other&&%=1&", null)]
    public void The_leftmost_error_is_reported(string query, string? detail) =>
        Assert.Equal(detail, KeysQuery.Parse(query, MaxLimit, out _)?.Detail);

    [Theory]
    [InlineData("?prefix=a&other&limit=0", "other")]
    [InlineData("?prefix=a&limit=0&other", "limit")]
    [InlineData("?prefix=a&%6Cimit=1", "%6Cimit")]
    [InlineData("?prefix=a&&limit=0", "")]
    [InlineData("?prefix=a&=b", "")]
    [InlineData("?prefix=a&", "")]
    [InlineData("?prefix=&", "prefix")]
    [InlineData("?other", "other")]
    [InlineData("?limit=1&after=&prefix=a", null)]
    public void A_deletion_refuses_what_it_does_not_know(string query, string? parameter) =>
        Assert.Equal(parameter, DeletionQuery.Parse(query, MaxLimit, out _)?.Parameter);

    [Fact]
    public void A_long_unknown_name_is_cut() => Assert.Equal(
        new string('n', QueryText.MaxWord), DeletionQuery.Parse(new string('n', 500), MaxLimit, out _)?.Parameter);

    [Fact]
    public void A_watch_checks_its_prefix_even_beside_an_id() => Assert.Equal(
        "the key is not valid UTF-8", WatchQuery.Parse("?id=a&prefix=%FF", TimeSpan.FromSeconds(1), out _)?.Detail);
}
