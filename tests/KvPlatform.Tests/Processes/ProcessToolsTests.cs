using KvPlatform.Processes;

namespace KvPlatform.Tests.Processes;

public sealed class ProcessToolsTests
{
    [Theory]
    [InlineData("p7\nf40\nd0xa1\np8\nf40\nd0xb2\np9\nf40\nd0xa1\n", "7 9")]
    [InlineData("p6\nD0xe\ni55\np7\nD0xe\ni55\np8\nD0xe\ni56\np9\nD0x801\ni55\n", "6 7")]
    [InlineData("p7\nf40\np8\nf40\n", "")]
    [InlineData("p8\nf40\nd0xb2\n", "")]
    [InlineData("", "")]
    public void Only_those_share_a_pipe_that_are_known_to_have_the_same(string listing, string sharing) =>
        Assert.Equal(sharing, string.Join(' ', ProcessTools.SharingIn(listing, holder: 7).Order()));
}
