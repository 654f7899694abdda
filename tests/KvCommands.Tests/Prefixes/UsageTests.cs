using KvCommands.Prefixes;

namespace KvCommands.Tests.Prefixes;

public sealed class UsageTests
{
    [Theory]
    [InlineData("", "/", "a a/1 a/b/2 a0 b/", "a/=2 b/=1", 2)]
    [InlineData("a/", "/", "a/ a//x a/b a/b/1 a/b/c/2", "a/b/=2 a//=1", 2)]
    [InlineData("a", "/", "a/1 ab/1 ab/2", "ab/=2 a/=1", 0)]
    [InlineData("a:", "::", "a::1 a:b:::1 a:b::2", "a:b::=2", 1)]
    public void A_folder_ends_at_the_first_delimiter_behind_the_prefix(
        string prefix, string delimiter, string keys, string folders, long direct)
    {
        var tally = new UsageTally(prefix, delimiter, limit: 10);
        foreach (var key in keys.Split(' '))
            tally.Add(key, size: 0);

        var report = tally.Finish();

        Assert.Equal(folders, string.Join(' ', report.Folders.Select(one => $"{one.Name}={one.Amount.Keys}")));
        Assert.Equal(direct, report.Direct.Keys);
    }

    [Fact]
    public void Of_many_folders_the_largest_are_named_and_the_rest_are_summed()
    {
        var tally = new UsageTally("", "/", limit: 3);
        for (var i = 0; i < 100_000; i++)
            tally.Add($"{i:D5}/k", size: i == 70_000 ? 9 : 1);

        var report = tally.Finish();

        Assert.Equal("70000/ 00000/ 00001/", string.Join(' ', report.Folders.Select(one => one.Name)));
        Assert.Equal("70000/k 00000/k 00001/k", string.Join(' ', report.Largest.Select(one => one.Name)));
        Assert.Equal(99_997, report.OtherCount);
        Assert.Equal(new Amount(99_997, 99_997), report.Others);
        Assert.Equal(new Amount(100_000, 100_008), report.Total);
    }

    [Fact]
    public void The_table_adds_up_and_no_name_can_steer_a_terminal() => Assert.Equal(
        """
        KEYS  SIZE   FOLDER
        2     2 KiB  \x1b\n\u202e/
        1     3 B    (1 other folder)
        1     4 B    (in no folder)
        4     2 KiB  (total)

        SIZE   LARGEST VALUES
        2 KiB  \x1b\n\u202e/b
        """.ReplaceLineEndings("\n"),
        Sample().ToText());

    [Fact]
    public void JSON_has_the_exact_sizes() => Assert.Equal(
        """{"prefix":"","keys":4,"bytes":2055,"folders":[{"folder":"\u001b\n\u202e/","keys":2,"bytes":2048}],"""
        + "\"otherFolders\":" + """{"count":1,"keys":1,"bytes":3},"inNoFolder":{"keys":1,"bytes":4},"largest":"""
        + """[{"key":"\u001b\n\u202e/b","bytes":2047}]}""",
        Sample().ToJson(),
        ignoreCase: true);

    [Fact]
    public void An_empty_prefix_has_only_a_total() => Assert.Equal(
        "KEYS  SIZE  FOLDER\n0     0 B   (total)", new UsageTally("none/", "/", limit: 1).Finish().ToText());

    private static UsageReport Sample()
    {
        var tally = new UsageTally("", "/", limit: 1);
        tally.Add("\e\n\u202e/a", 1);
        tally.Add("\e\n\u202e/b", 2047);
        tally.Add("c/d", 3);
        tally.Add("e", 4);
        return tally.Finish();
    }
}
