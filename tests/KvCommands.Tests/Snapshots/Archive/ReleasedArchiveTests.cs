using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json;
using KvTesting.Processes;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>What the followers of released commits stored; <c>tests/Released/README.md</c> describes it.</summary>
public sealed class ReleasedArchiveTests
{
    [Theory]
    [InlineData("ac782fd")]
    public void Every_point_of_a_released_archive_opens_whole(string commit)
    {
        using var folder = new TestFolder();
        var points = Extract(commit, folder);
        using var store = new FolderStore(Path.Combine(folder.Path, "archive"));

        var listed = new SnapshotCatalog(store).List();

        Assert.Equal([true, true], listed.Select(snapshot => snapshot.IsUsable));
        Assert.Equal(points.Length, listed.Sum(snapshot => snapshot.Changes.Points.Count));
        Assert.All(points, point => Assert.Equal(point.Entries, EntriesOf(store, point.Id, point.At)));
        Assert.Equal(points[^1].Entries, EntriesOf(store, id: null, at: null));
    }

    [Fact]
    public void Files_without_the_followers_time_leave_it_to_the_user_whether_the_store_was_slow()
    {
        using var folder = new TestFolder();
        var meant = Extract("ac782fd", folder)[1].At;
        using var store = new FolderStore(Path.Combine(folder.Path, "archive"));
        foreach (var file in new DirectoryInfo(store.Name).EnumerateFiles("*", SearchOption.AllDirectories))
            file.LastWriteTimeUtc -= TimeSpan.FromMinutes(2);

        var refusal = Assert.Throws<CommandFailure>(() => EntriesOf(store, id: null, meant.AddSeconds(1)));

        Assert.Matches($"^Either the store's clock was .* point: {Cells.Time(meant)}, unless", refusal.Message);
    }

    private static ReleasedPoint[] Extract(string commit, TestFolder folder)
    {
        using var file = File.OpenRead(Repository.PathOf($"tests/Released/{commit}/archive.tar.gz"));
        TarFile.ExtractToDirectory(new GZipStream(file, CompressionMode.Decompress), folder.Path, false);
        return JsonSerializer.Deserialize<ReleasedPoint[]>(
            File.ReadAllText(Path.Combine(folder.Path, "points.json")), JsonSerializerOptions.Web)!;
    }

    private static Dictionary<string, string> EntriesOf(FolderStore store, string? id, DateTimeOffset? at)
    {
        using var saved = SavedState.Open(store, SavedState.Find(store, id, at, note: _ => { }));
        saved.VerifyChanges(_ => true, _ => { });
        return saved.ReadAhead().ToDictionary(
            item => item.Key,
            item => Convert.ToBase64String(item.Value) + (item.ExpiresAt is { } end ? $" {Cells.Time(end)}" : ""));
    }

    /// <param name="Entries">Each value in Base64, and then its expiry if it has one.</param>
    private sealed record ReleasedPoint(string Id, DateTimeOffset At, Dictionary<string, string> Entries);
}
