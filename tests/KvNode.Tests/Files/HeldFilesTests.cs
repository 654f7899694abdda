using KvNode.Files;
using KvPlatform;

namespace KvNode.Tests.Files;

public sealed class HeldFilesTests
{
    private readonly Dictionary<string, string> _disk = new() { ["lock"] = "same", ["journal"] = "same" };
    private readonly HeldFiles _held;

    public HeldFilesTests()
    {
        _held = new HeldFiles(Identify);
        _held.Add("lock");
        _held.Add("journal");
    }

    [Theory]
    [InlineData("same", "same", null)]
    [InlineData("error", "error", null)]
    [InlineData("missing", "missing", "lock is gone")]
    [InlineData("same", "missing", "journal is gone")]
    [InlineData("error", "missing", "journal is gone")]
    [InlineData("same", "other inode", "journal is now another file")]
    [InlineData("other device", "same", "lock is now another file")]
    public void Only_a_missing_or_different_file_is_a_loss(string folderLock, string journal, string? loss)
    {
        (_disk["lock"], _disk["journal"]) = (folderLock, journal);

        Assert.Equal(loss, _held.FindLoss()?.Split(':')[0]);
        Assert.Equal(loss, Record.Exception(_held.ThrowIfLost)?.Message.Split(':')[0]);
    }

    [Theory]
    [InlineData("missing", true)]
    [InlineData("error", false)]
    public void A_loss_outlasts_the_return_of_the_file_but_an_error_does_not(string meanwhile, bool isLost)
    {
        _disk["journal"] = meanwhile;
        _held.FindLoss();
        _disk["journal"] = "same";

        Assert.Equal(isLost, _held.FindLoss() is not null);
    }

    [Fact]
    public void A_file_that_is_gone_already_cannot_be_added()
    {
        _disk["clock"] = "missing";

        Assert.StartsWith("clock is gone", Assert.Throws<IOException>(() => _held.Add("clock")).Message);
    }

    private FileIdentity? Identify(string path) => _disk[path] switch
    {
        "same" => new FileIdentity(1, 1),
        "other inode" => new FileIdentity(1, 2),
        "other device" => new FileIdentity(2, 1),
        "missing" => null,
        _ => throw new IOException("Input/output error"),
    };
}
