using System.Net;
using System.Text;

namespace KvSmoke;

/// <summary>The steps of the smoke test. The scenarios do not depend on each other.</summary>
internal sealed class Scenarios(Programs programs, Report report)
{
    /// <summary>In every path. No single code page of Windows has them all, except UTF-8.</summary>
    private const string Letters = "üñ Жї 中文";

    // What a run stores, and --keep leaves. The names are ASCII, so that any archive carries them to another system.
    private const string Data = "data";
    private const string Backup = "backup";
    private const string PbmBackup = "pbm-backup";
    private const string Snapshots = "snapshots";
    private const string Export = "export.jsonl";
    private const string Expected = "expected.json";

    /// <param name="keep">Where to leave a copy of what was stored, if anywhere.</param>
    public async Task StoreAndRecover(string? keep)
    {
        const string Folder = $"stored {Letters}";
        var entries = new Entries();
        await WriteAndKill($"{Folder}/{Data}", entries);

        report.Begin("restart, and read every acknowledged write");
        using var node = await Node.Start(programs, $"{Folder}/{Data}");
        await entries.Check(node);

        report.Begin("put, get and list through pipes");
        await entries.PassThroughPipes(node);

        await MakeCopies(node, Folder);

        report.Begin("stop cleanly");
        await node.Stop();
        entries.Save(programs.PathOf($"{Folder}/{Expected}"));
        if (keep is not null)
        {
            report.Begin($"keep the files in {keep}");
            Copy(programs.PathOf(Folder), keep);
        }

        await Recover(Folder, whose: "the");
    }

    public async Task OpenKept(string kept)
    {
        const string Folder = $"kept {Letters}";
        report.Begin($"copy the files in {kept}");
        Copy(kept, programs.PathOf(Folder));
        await Recover(Folder, whose: "the other run's");
    }

    public async Task ServeSecurely()
    {
        const string Folder = $"secure {Letters}";
        report.Begin("make certificates and an API key");
        var key = await programs.Run("akka-kv", ["secure", "init", "--out", Folder, "--hosts", "127.0.0.1"]);
        var credentials = new Credentials($"{Folder}/ca.pem", Encoding.UTF8.GetString(key).Trim());

        report.Begin("serve HTTPS and pbm with --secure");
        using var node = await Node.Start(programs, $"{Folder} data", ["--secure", $"{Folder}/127.0.0.1"], credentials);
        if (node.Http.Url.Scheme != Uri.UriSchemeHttps)
            throw new SmokeFailure("a URL with HTTPS", node.Http.Url.AbsoluteUri);
        var entries = new Entries();
        await entries.WriteEveryKind(node);
        await entries.PassThroughPipes(node);
        await entries.Check(node);
        using var stranger = new Client(node.Http.Url, credentials with { ApiKey = "unknown" }, programs);
        if (await stranger.StatusOf("/v0/keys") is not HttpStatusCode.Unauthorized and var status)
            throw new SmokeFailure("status 401 for an unknown API key", $"{(int)status}");
        await node.Stop();
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from))
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        foreach (var folder in Directory.GetDirectories(from))
            Copy(folder, Path.Combine(to, Path.GetFileName(folder)));
    }

    private async Task WriteAndKill(string data, Entries entries)
    {
        report.Begin("start");
        using var node = await Node.Start(programs, data);

        // A node makes blob files only after its first round of gossip, which may come after it is ready.
        report.Begin("flush a large value into a blob file");
        await programs.Until($"a blob file in {data}", TimeSpan.FromMinutes(2), async () =>
        {
            await entries.FlushLargeValue(node);
            return Directory.EnumerateFiles(programs.PathOf(data), "*.blob", SearchOption.AllDirectories).Any();
        });

        report.Begin("write and delete, before and after a flush");
        await entries.WriteEveryKind(node);

        report.Begin("kill amid writes");
        await entries.KillAmidWrites(node);
    }

    private async Task MakeCopies(Node node, string folder)
    {
        report.Begin("back up with akka-kv");
        var summary = Encoding.UTF8.GetString(
            await programs.Run("akka-kv", ["backup", "--data", $"{folder}/{Data}", "--to", $"{folder}/{Backup}"]));

        // pbm takes only an absolute path. The summary begins with one, as the node's system spells it.
        report.Begin("back up with pbm");
        var name = programs.WorkingFolder.Name;
        if (summary.Split(name) is not [var parent, [var separator, ..], ..])
            throw new SmokeFailure("the backup's absolute path in its summary", summary);
        await node.Pbm("kv", "backup", "--to", parent + string.Join(separator, name, folder, PbmBackup));

        report.Begin("save a snapshot");
        await node.Command(["snapshot", "save", $"{folder}/{Snapshots}"]);

        report.Begin("export");
        await node.Command(["export", $"{folder}/{Export}"]);
    }

    private async Task Recover(string folder, string whose)
    {
        var entries = Entries.Load(programs.PathOf($"{folder}/{Expected}"));
        await Check($"open {whose} data folder", Data);
        await Check($"restore {whose} backup from akka-kv", "from backup", ["--restore", $"{folder}/{Backup}"]);
        await Check($"restore {whose} backup from pbm", "from pbm", ["--restore", $"{folder}/{PbmBackup}"]);
        await Check(
            $"restore {whose} snapshot", "from snapshot", load: ["snapshot", "restore", $"{folder}/{Snapshots}"]);
        await Check($"import {whose} export", "from export", load: ["import", $"{folder}/{Export}"]);

        async Task Check(string step, string data, string[]? options = null, string[]? load = null)
        {
            report.Begin($"{step}, and read");
            using var node = await Node.Start(programs, $"{folder}/{data}", options);
            if (load is not null)
                await node.Command(load);
            await entries.Check(node);
            await node.Stop();
        }
    }
}
