namespace KvCommands.Tests.Snapshots;

public sealed class ManifestTests
{
    private const string FormatOne =
        """
        {"format":1,"ring":"ring","prefix":"k","startedAt":"2030-01-31T00:00:00Z","endedAt":"2030-01-31T00:00:00Z",
         "highestVersion":"1a1fc30134807e32","longestLine":40,"entries":5,"parts":[
          {"name":"00001.jsonl.gz","firstKey":"k1","lastKey":"k2","entries":2,"size":100,"sha256":"aa"},
          {"name":"00002.jsonl.gz","firstKey":"k3","lastKey":"k5","entries":3,"size":200,"sha256":"bb"}]}
        """;

    [Fact]
    public void Format_1_is_read() => Assert.Equivalent(Samples.Manifest, Parse(FormatOne), strict: true);

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 2)]
    public void Only_a_snapshot_of_a_follower_has_format_2(bool isFollowed, int format)
    {
        var json = (Samples.Manifest with { Followed = isFollowed }).ToJson();

        Assert.Contains($"\"format\": {format},", Encoding.UTF8.GetString(json));
        Assert.Equal(isFollowed, SnapshotManifest.Parse(json).Followed);
    }

    [Theory]
    [InlineData("\"format\":1", "\"format\":3", "has format 3")]
    [InlineData("\"format\":1,", "", "is damaged")]
    [InlineData("]}", "", "cut off at line 4")]
    [InlineData("\"k\"", "null", "is damaged")]
    [InlineData("\"k\"", "\"x\"", "outside the prefix")]
    [InlineData("1a1f", "zzzz", "not a version")]
    [InlineData(":40", ":2000000000", "the limit is")]
    [InlineData(":5", ":6", "add up to 5")]
    [InlineData("[", "[null,", "part 1 is not named")]
    [InlineData("00002", "../00002", "part 2 is not named")]
    [InlineData(":200", ":9000000000", "cannot have 9,000,000,000 bytes")]
    [InlineData(":3", ":0", "cannot have 0 entries")]
    [InlineData("k3", "k2", "out of order")]
    [InlineData("k5", "k0", "out of order")]
    public void A_damaged_manifest_is_refused(string old, string changed, string message) => Assert.Contains(
        message, Assert.Throws<FormatException>(() => Parse(FormatOne.Replace(old, changed))).Message);

    [Fact]
    public void A_manifest_that_is_too_large_to_be_read_is_not_saved()
    {
        var keys = Enumerable.Range(1, 6000).Select(number => $"k{number:D5}{new string('+', 1000)}");
        var manifest = Samples.Manifest with
        {
            Parts = [.. keys.Select((key, i) => new SnapshotPart(SnapshotNames.Part(i + 1), key, key, 1, 1, "aa"))],
            Entries = 6000,
        };

        Assert.Contains("the limit is 67,108,864", manifest.WhyUnreadable());
        Assert.Null(Samples.Manifest.WhyUnreadable());
    }

    [Theory]
    [InlineData("b1", "d1", "", true)]
    [InlineData("b1", "d1", "b0", false)]
    [InlineData("b1", "d1", "b", true)]
    [InlineData("b1", "d1", "c", true)]
    [InlineData("b1", "d1", "d1", true)]
    [InlineData("b1", "d1", "d10", false)]
    [InlineData("a", "\U0001F600", "\uFF21", true)]
    public void A_part_is_needed_if_its_range_meets_the_prefix(string first, string last, string prefix, bool needed) =>
        Assert.Equal(needed, new SnapshotPart("", first, last, 2, 1, "").MayHold(prefix));

    private static SnapshotManifest Parse(string json) => SnapshotManifest.Parse(Encoding.UTF8.GetBytes(json));
}
