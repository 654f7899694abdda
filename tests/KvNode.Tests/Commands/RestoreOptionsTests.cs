using KvNode.Commands;
using KvTesting.Processes;

namespace KvNode.Tests.Commands;

public sealed class RestoreOptionsTests : IDisposable
{
    private const string Id = "20270104T020000.120Z-3fa94c";

    private readonly TestFolder _folder = new();

    public RestoreOptionsTests()
    {
        Directory.CreateDirectory(Path.Combine(_folder.Path, "snapshots", Id));
        Directory.CreateDirectory(Path.Combine(_folder.Path, "backup", "state"));
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("run --restore /backup", null)]
    [InlineData("run --restore /snapshots", true)]
    [InlineData("run --restore s3://bucket/kv", true)]
    [InlineData($"run --restore /missing --id {Id}", true)]
    [InlineData("run --restore /missing --id newest", true)]
    [InlineData("run --restore /missing", false)]
    public void The_place_tells_a_backup_from_snapshots(string line, bool? isCertain)
    {
        Assert.Empty(Parse(line).Errors);
        Assert.Equal(isCertain, RestoreOptions.SourceIn(Parse(line))!.Snapshots?.IsCertain);
    }

    [Theory]
    [InlineData($"run --id {Id}", "--id needs --restore")]
    [InlineData("local --s3-region r", "--s3-region needs --restore")]
    [InlineData("run --restore /snapshots --id monday", "is not the id of a snapshot")]
    [InlineData("run --restore /backup --allow-lower-tokens", "is a node backup")]
    [InlineData("local --restore /backup", "is the backup of one node")]
    public void Options_that_cannot_work_are_refused(string line, string reason) =>
        Assert.Contains(reason, Assert.Single(Parse(line).Errors).Message);

    [Fact]
    public void A_local_ring_gives_every_node_the_same_snapshot() => Assert.Equal(
        ["--restore=s3://b/kv", $"--id={Id}", "--allow-lower-tokens", "--s3-region=r"],
        RestoreOptions.ArgumentsIn(Parse($"local --s3-region r --allow-lower-tokens --restore s3://b/kv --id {Id}")));

    /// <summary>A word that begins with a slash names something in the test's folder.</summary>
    private System.CommandLine.ParseResult Parse(string line) => CommandLine.Parse(
        [.. line.Split(' ').Select(word => word[0] == '/' ? Path.Combine(_folder.Path, word[1..]) : word)]);
}
