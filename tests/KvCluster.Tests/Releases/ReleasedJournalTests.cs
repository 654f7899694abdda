using KvCluster.Tests.Journal;
using static KvTesting.Processes.Journals;

namespace KvCluster.Tests.Releases;

/// <summary>The latest release knows only the SQLite journal.</summary>
[Needs(Need.Releases)]
public sealed class ReleasedJournalTests : IDisposable
{
    private readonly ReleasedBuild _released = new(ReleasedBuild.Latest);
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact, InGate]
    public async Task The_latest_release_refuses_a_folder_with_segments_and_opens_it_once_it_has_changed_back()
    {
        NodeErrors.Expect(7);
        await _released.Make();
        using var lone = new LoneNode(At("data"));
        await WriteAndKill(lone, _released.Node, journal: null);
        await WriteAndKill(lone, KvNodeBinary.Path, Segments);

        lone.Node.Binary = _released.Node;
        Assert.Equal(1, await lone.FailToStart(journal: null));
        lone.AssertSaid($"has format {FormatOf(lone.Folder)}");
        AssertOnly(Segments, lone.Folder);

        // Too few writes for a flush, so the release replays the converted events.
        await WriteAndKill(lone, KvNodeBinary.Path, Sqlite, count: 5);
        await WriteAndKill(lone, _released.Node, journal: null, count: 5);
    }

    [Fact]
    public async Task The_latest_release_restores_a_backup_of_a_folder_with_segments_and_cannot_make_one()
    {
        NodeErrors.Expect(22);
        await _released.Make();
        using var lone = new LoneNode(At("data"));
        await WriteAndKill(lone, KvNodeBinary.Path, Segments);

        Assert.Equal(1, await Backup(_released.Node, At("refused")));
        Assert.Equal(0, await Backup(KvNodeBinary.Path, At("backup")));

        using var restored = new Node("restored", At("restored")) { Binary = _released.Node };
        restored.Launch(restored.Address, "--restore", At("backup"));
        await restored.WaitUntilReady();
        await lone.AssertHoldsAll(restored);
    }

    private static async Task WriteAndKill(LoneNode lone, string build, string? journal, int count = 100)
    {
        lone.Node.Binary = build;
        await lone.Start(journal);
        await lone.Write(count);
        await lone.AssertHoldsAll();
        await lone.Node.Kill();
    }

    private async Task<int> Backup(string build, string target)
    {
        using var backup = new ChildProcess([build, "backup", "--data", At("data"), "--to", target]);
        await backup.WaitForExit(Eventually.Patience);
        return backup.ExitCode;
    }

    private string At(string name) => Path.Combine(_folder.Path, name);
}
