using CliWrap;
using CliWrap.Buffered;

namespace KvPlatform.Tests;

[OnlyOn(Systems.Unix)]
public sealed class FileOwnerTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    /// <summary>Guards the layout of the runtime's structure, which is no public API.</summary>
    [Fact]
    public async Task The_owner_of_a_file_is_the_one_that_ls_shows()
    {
        var ls = await Cli.Wrap("ls").WithArguments(["-ln", _file]).ExecuteBufferedAsync();
        var columns = ls.StandardOutput.Split(' ', StringSplitOptions.RemoveEmptyEntries);

        var (user, group) = FileOwner.Of(_file);

        Assert.Equal((columns[2], columns[3]), ($"{user}", $"{group}"));
    }

    [Fact]
    public void A_missing_file_has_no_owner() =>
        Assert.Contains("No such file", Assert.Throws<IOException>(() => FileOwner.Copy(_file + "x", _file)).Message);
}
