namespace KvPlatform.Tests;

public sealed class FileNamesTests
{
    [Theory]
    [InlineData("000012.sst", true)]
    [InlineData("MANIFEST-000005", true)]
    [InlineData("CONFIG", true)]
    [InlineData("", false)]
    [InlineData("..", false)]
    [InlineData(".. ", false)]
    [InlineData("../x", false)]
    [InlineData(@"..\x", false)]
    [InlineData("C:x", false)]
    [InlineData("CURRENT:stream", false)]
    [InlineData("nul", false)]
    [InlineData("COM1.sst", false)]
    public void A_name_is_portable_if_no_system_gives_it_another_meaning(string name, bool isPortable) =>
        Assert.Equal(isPortable, FileNames.IsPortable(name));

    [Theory]
    [InlineData(@"C:\", 10, @"C:\")]
    [InlineData(@"\\host\share\", 10, @"\\host\share\")]
    [InlineData(@"C:\", 250, @"\\?\C:\")]
    [InlineData(@"\\host\share\", 250, @"\\?\UNC\host\share\")]
    [InlineData(@"\\?\C:\", 250, @"\\?\C:\")]
    public void Only_a_long_path_gets_a_prefix_for_Windows(string root, int length, string expected)
    {
        var name = new string('x', length);

        Assert.Equal(expected + name, FileNames.ForWindows(root + name));
    }
}
