using KvMessages;
using KvMessages.Repair;
using KvNode.Backup;
using KvNode.Clock;
using KvNode.Files;
using KvNode.Restore;
using KvNode.Storage.Trees;
using KvNode.Tests.Restore;
using KvNode.Tests.Storage;
using Microsoft.Extensions.Logging.Testing;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Backup;

public sealed class SnapshotLoadTests : BackupTest
{
    private const long Now = 9000;

    private static readonly RingState Five = Restores.RingOf("abcde", 3);

    private static readonly LoadPlan Plan = new(
        "a:1", SnapshotRules.ShareOf(Five, "a:1", copies: 3), SnapshotRules.VersionOf(1000),
        ExpiredUntil: Now, MaxValueSize: 20_000);

    private FolderFiles Files => new(Data);

    [Fact]
    public void A_founder_stores_its_own_live_entries_with_one_version_and_a_complete_index()
    {
        SnapshotEntry[] all =
        [
            .. Enumerable.Range(0, 2000).Select(i => new SnapshotEntry(
                $"{i:D4}", new byte[i % 500 == 0 ? 20_000 : 1], i % 3 == 0 ? null : Now + i % 3 - 1)),
        ];
        var own = Array.FindAll(all, entry => Plan.Share.Partitions.Contains(Key.Of(entry.Key).Partition));

        var load = Load(all);

        var stored = SmallFolder.Entries(Data);
        Assert.Equal(
            own.Where(one => one.ExpiresAt != Now).Select(one => (one.Key, one.Value.Length, one.ExpiresAt)),
            stored.Select(entry => (entry.Key.ToString(), entry.Value.Length, entry.ExpiresAt)));
        Assert.All(stored, entry => Assert.Equal(Plan.Version, entry.Version));
        Assert.Equal((stored.Count, own.Length - stored.Count), ((int)load.Loaded, (int)load.Expired));
        AssertIndexed(stored);
        Assert.True(CeilingFile.Peek(Files.Clock) > Plan.Version.Milliseconds);
        Assert.Equal(Now, RestoreRecord.Read(new RestoreFile(Files.Restore).Load())!.Backup!.Snapshot!.SkippedUntil);
        Assert.Equal("clock format history lock restore state", Names());
    }

    [Fact]
    public void Many_batches_keep_their_expiries_and_large_values_go_into_blob_files()
    {
        const int Half = 20_000;
        SnapshotEntry[] all =
        [
            .. Enumerable.Range(0, 2 * Half + 9).Select(i => new SnapshotEntry(
                $"k{i:D6}", new byte[i == Half ? 20_000 : i % 7], i % 1000 == 0 ? Now + 1 : null)),
        ];
        using var snapshot = new ListedSnapshot(all);
        var alone = Plan with { Share = SnapshotRules.ShareOf(Five, "a:1", copies: 5) };

        new SnapshotLoad(snapshot, alone, Samples.Settings, Progress()).Run(Data);

        Assert.Single(Directory.GetFiles(Files.State, "*.blob"));
        var stored = SmallFolder.Entries(Data);
        Assert.Equal(
            all.Select(entry => (entry.Key, entry.Value.Length, entry.ExpiresAt)),
            stored.Select(entry => (entry.Key.ToString(), entry.Value.Length, entry.ExpiresAt)));
        AssertIndexed(stored);
        using var table = SmallFolder.Table(Data);
        using var reader = table.OpenReader();
        Assert.Equal(Plan.Version, table.Highest);
        Assert.Equal(all.Count(entry => entry.ExpiresAt is not null), reader.Expired(null, Now + 2, 1000).Count);
    }

    [Fact]
    public void A_value_that_is_too_large_fails_on_every_founder_and_leaves_nothing()
    {
        var foreign = Few().First(entry => !Plan.Share.Partitions.Contains(Key.Of(entry.Key).Partition));

        var failure = Assert.Throws<IOException>(() => Load([foreign with { Value = new byte[20_001] }]));

        Assert.Contains("kv.http.max-value-size", failure.Message);
        Assert.Equal("lock", Names());
    }

    [Fact]
    public void A_load_that_is_stopped_at_any_step_leaves_nothing()
    {
        foreach (var steps in (int[])[0, 2, 5])
        {
            var left = steps;
            Assert.Throws<OperationCanceledException>(() => Load(Few(), Progress(() => left-- == 0)));
            Assert.Equal("lock", Names());
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("restore history clock")]
    [InlineData("restore history clock state")]
    public void What_a_killed_load_leaves_starts_no_node_and_is_loaded_again(string missing)
    {
        Load(Few());
        File.Move(Files.Format, Files.Loading);
        FolderContent.Remove(Data, [.. Names().Split(' ').Except(missing.Split(' '))]);

        Assert.Contains("not a complete data folder", Assert.Throws<IOException>(() => DataFolder.Open(Data)).Message);
        LoadFolder.RemoveRemains(Data);

        Assert.Equal("lock", Names());
        Assert.Equal(Load(Few()).Loaded, SmallFolder.Entries(Data).Count);
    }

    [Fact]
    public void A_folder_that_has_lost_its_format_file_is_not_taken_for_a_killed_load()
    {
        SmallFolder.Make(Data);
        File.Delete(Files.Format);

        LoadFolder.RemoveRemains(Data);

        Assert.Contains("already holds data", Assert.Throws<IOException>(() => Load(Few())).Message);
        Assert.Equal(SmallFolder.Rows, SmallFolder.Entries(Data).Count);
    }

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(true, true, true)]
    public void Only_a_stale_load_that_has_never_served_is_dropped(bool isEmptied, bool isApproved, bool stays)
    {
        Load(Few());
        new RingFile(Files.Ring).Save($"{(isEmptied ? Five.Emptied('a') : Five)}");
        var file = new RestoreFile(Files.Restore);
        var voters = isApproved ? Restores.VotersOf("abc", Five) : null;
        file.Save($"{RestoreRecord.Read(file.Load())! with { Voters = voters }}");

        LoadFolder.DropIfStale(Data, "a:1");

        Assert.Equal(stays ? "clock format history lock restore ring state" : "lock", Names());
    }

    [Theory]
    [InlineData("5", "lock old")]
    [InlineData("please wait", "clock history loading lock old restore scratch state")]
    public void Only_the_files_of_a_load_are_deleted_and_only_under_its_mark(string mark, string left)
    {
        Load(Few());
        File.Delete(Files.Format);
        File.WriteAllText(Files.Loading, mark);
        Directory.CreateDirectory(Files.Scratch);
        Directory.CreateDirectory(Files.At("old"));

        LoadFolder.RemoveRemains(Data);

        Assert.Equal(left, Names());
    }

    [Fact]
    public async Task A_dropped_load_leaves_only_foreign_files_and_the_node_starts_beside_them()
    {
        await using (var first = await Start(Data))
        {
            using var client = ClientOf(first);
            await Put(client, 0, 10, "stale");
        }

        var loaded = new RestoreRecord(Restores.LoadOf('a', Five));
        new RestoreFile(Files.Restore).Save($"{loaded}");
        new RingFile(Files.Ring).Save($"{Five.Emptied('a')}");
        foreach (var name in (string[])["notes.txt", "journal.db-wal", "repairs.new"])
            await File.WriteAllTextAsync(Files.At(name), "text");

        LoadFolder.DropIfStale(Data, "a:1");

        Assert.Equal("lock notes.txt", Names());
        await using var second = await Start(Data);
        using var again = ClientOf(second);
        await Put(again, 0, 1, "new");
    }

    [Fact]
    public void Progress_has_the_time_that_is_left()
    {
        var (log, time) = (new FakeLogger(), new FakeTimeProvider());
        var progress = new CopyProgress(log, time, () => false);

        progress.ReportStep("Loading", 0, 1000);
        time.Advance(TimeSpan.FromSeconds(10));
        progress.ReportStep("Loading", 250, 1000);

        Assert.Equal("Loading the snapshot: 250 of 1000 entries (25 %), about 30 s left", log.LatestRecord.Message);
    }

    private static IEnumerable<SnapshotEntry> Few() =>
        Enumerable.Range(0, 300).Select(i => new SnapshotEntry($"k{i:D3}", [1], ExpiresAt: null));

    private SnapshotLoad Load(IEnumerable<SnapshotEntry> entries, CopyProgress? progress = null)
    {
        using var snapshot = new ListedSnapshot([.. entries]);
        var load = new SnapshotLoad(snapshot, Plan, Samples.Settings, progress ?? Progress());
        load.Run(Data);
        return load;
    }

    private string Names() => string.Join(' ', Directory.GetFileSystemEntries(Data).Select(Path.GetFileName).Order());

    private void AssertIndexed(List<Entry> stored)
    {
        using var table = SmallFolder.Table(Data);
        var index = new DigestIndex(table.OpenDigests(), table, syncJournal: () => { });
        var expected = new HashTrees([]);
        var digests = stored.Select(EntryStamp.Of).OrderBy(digest => digest.Key, EntryStamp.Order).ToList();
        digests.ForEach(digest => expected.Replace(DigestRow.Absent(digest.Key), digest));
        int[] partitions = [.. Enumerable.Range(0, Key.Partitions)];
        int[] buckets = [.. Enumerable.Range(0, EntryStamp.Buckets)];

        Assert.Equal(partitions.Select(expected.Root), partitions.Select(index.Root));
        Assert.Equal(digests, partitions.SelectMany(one => index.List(one, buckets, after: null, int.MaxValue)));
    }
}
