using System.Runtime.Versioning;
using KvCommands.Bulk.Export;
using KvCommands.Tests.Snapshots;
using KvTesting.Platform;
using Microsoft.Extensions.Time.Testing;

namespace KvCommands.Tests.Bulk;

public sealed class ExporterTests : IDisposable
{
    private readonly FakeRing _ring = new() { RefusedAfter = "k2500" };
    private readonly FakeViews _views;
    private readonly List<string> _notes = [];
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("kv-export-");

    public ExporterTests()
    {
        _views = new(_ring);
        for (var i = 0; i < 4000; i++)
            _ring.Values[$"k{i:D4}"] = new('v', 100);
    }

    private string Target => Path.Combine(_folder.FullName, "out");

    public void Dispose()
    {
        _views.Dispose();
        TestFiles.DeleteFolder(_folder.FullName);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_interrupted_export_leaves_the_old_file_and_is_resumed_without_gaps_or_repeats(bool csv)
    {
        var start = new ExportState("", csv ? FileFormat.Csv : FileFormat.Jsonl);
        await File.WriteAllTextAsync(Target, "old");
        await Assert.ThrowsAsync<KvRefusedException>(() => Export(Open(start)));
        Assert.Equal("old", await File.ReadAllTextAsync(Target));
        await File.AppendAllTextAsync(Target + ".partial", "torn");
        _ring.RefusedAfter = null;

        Assert.Equal(4000, await Export(Open(start, resume: true)));

        Assert.Equal(_ring.Values.Keys, Inputs.Read(await File.ReadAllTextAsync(Target)).Select(item => item.Key));
        Assert.StartsWith("Resuming after", Assert.Single(_notes));
        Assert.Single(_folder.GetFiles());
    }

    [Fact]
    public async Task An_export_waits_for_all_nodes_and_names_one_that_was_left_out_before_it_was_resumed()
    {
        var start = new ExportState("", FileFormat.Jsonl);
        _ring.PageHeaders["Kv-Left-Out"] = "c:1";
        await Assert.ThrowsAsync<KvRefusedException>(() => Export(Open(start)));
        _ring.PageHeaders.Clear();
        _ring.RefusedAfter = null;
        using var errors = new StringWriter();

        await Export(Open(start, resume: true), errors);

        Assert.Contains("Warning: The ring left out c:1 for", errors.ToString());
        Assert.DoesNotContain(_ring.PageQueries, query => query.Contains("values=1") != query.Contains("waitForAll=1"));
    }

    [Fact]
    public async Task Resuming_is_refused_with_another_prefix_or_a_shortened_file()
    {
        var start = new ExportState("", FileFormat.Jsonl);
        await Assert.ThrowsAsync<KvRefusedException>(() => Export(Open(start)));
        await File.WriteAllTextAsync(Target + ".partial", "short");

        Assert.Throws<CommandFailure>(() => Open(start with { Prefix = "k" }, resume: true));
        Assert.Contains("has 5 of", Assert.Throws<IOException>(() => Open(start, resume: true)).Message);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_pipe_that_breaks_off_ends_with_a_line_that_import_refuses(bool csv)
    {
        var pipe = new MemoryStream();

        await Assert.ThrowsAsync<KvRefusedException>(
            () => Export(new StreamTarget(pipe, new("", csv ? FileFormat.Csv : FileFormat.Jsonl))));

        Assert.Contains("cut off", Inputs.Read(new MemoryStream(pipe.ToArray())).Last().Problem);
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task The_unfinished_copy_of_a_read_only_file_stays_writable_until_it_is_complete()
    {
        await File.WriteAllTextAsync(Target, "old");
        new FileInfo(Target).IsReadOnly = true;
        var start = new ExportState("", FileFormat.Jsonl);
        await Assert.ThrowsAsync<KvRefusedException>(() => Export(Open(start)));
        Assert.False(new FileInfo(Target + ".partial").IsReadOnly);
        _ring.RefusedAfter = null;

        await Export(Open(start, resume: true));

        Assert.True(new FileInfo(Target).IsReadOnly);
    }

    [Fact]
    public async Task Resuming_starts_over_through_a_view_once_the_ring_has_transactions()
    {
        var start = new ExportState("", FileFormat.Csv);
        await Assert.ThrowsAsync<KvRefusedException>(() => Export(Open(start)));
        (_ring.RefusedAfter, _views.AreNeeded, _ring.Values["k0000"]) = (null, true, "transferred");

        Assert.Equal(4000, await Export(Open(start, resume: true)));

        await AssertExported();
        Assert.EndsWith("Starting over.", _notes[^1]);
        Assert.Empty(_views.Open);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_first_transaction_or_a_closed_view_restarts_an_export_to_a_file(bool hadView)
    {
        TransferInMidExport(hadView);

        await Export(Open(new("", FileFormat.Jsonl)));

        await AssertExported();
        Assert.Empty(_views.Open);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_first_transaction_or_a_closed_view_fails_an_export_to_a_pipe(bool hadView)
    {
        TransferInMidExport(hadView);
        var pipe = new MemoryStream();

        await Assert.ThrowsAsync<CommandFailure>(() => Export(new StreamTarget(pipe, new("", FileFormat.Jsonl))));

        Assert.Contains("cut off", Inputs.Read(new MemoryStream(pipe.ToArray())).Last().Problem);
        Assert.Empty(_views.Open);
    }

    [Theory, OnlyOn(Systems.Unix)]
    [InlineData(null, "600")]
    [InlineData("664", "664")]
    [UnsupportedOSPlatform("windows")]
    public async Task A_new_export_is_private_and_one_that_replaces_a_file_keeps_its_mode(string? old, string mode)
    {
        _ring.RefusedAfter = null;
        if (old is not null)
        {
            await File.WriteAllTextAsync(Target, "old");
            File.SetUnixFileMode(Target, (UnixFileMode)Convert.ToInt32(old, 8));
        }

        await Export(Open(new("", FileFormat.Jsonl)));

        Assert.Equal(mode, Convert.ToString((int)File.GetUnixFileMode(Target), 8));
    }

    [Theory, OnlyOn(Systems.Unix)]
    [InlineData("/dev/null", true)]
    [InlineData("old", false)]
    [InlineData("missing", false)]
    public void Only_a_link_to_a_device_is_written_as_a_stream(string destination, bool isStream)
    {
        File.WriteAllText(Path.Combine(Path.GetDirectoryName(Target)!, "old"), "");
        File.CreateSymbolicLink(Target, destination);

        using var stream = StreamTarget.OfDevice(Target, new("", FileFormat.Jsonl));

        Assert.Equal(isStream, stream is not null);
    }

    [Fact]
    public void Two_exports_do_not_share_a_file()
    {
        using var first = Open(new("", FileFormat.Csv));

        Assert.Throws<IOException>(() => Open(new("", FileFormat.Csv)));
    }

    private void TransferInMidExport(bool hadView)
    {
        (_ring.RefusedAfter, _views.AreNeeded) = (null, hadView);
        var pages = 0;
        _views.Fault = call =>
        {
            if (call.StartsWith("page") && ++pages == 3)
            {
                _ring.Values["k0000"] = _ring.Values["k3999"] = "transferred";
                _views.AreNeeded = true;
                _views.Open.Clear();
            }

            return null;
        };
    }

    private async Task AssertExported() => Assert.Equal(
        _ring.Values.Select(entry => $"{entry.Key}={entry.Value}"),
        Inputs.Read(await File.ReadAllTextAsync(Target)).Show());

    private FileTarget Open(ExportState start, bool resume = false) => FileTarget.Open(
        Target, start with { Ring = new([new(_ring.Urls)]) }, resume, _notes.Add, new FakeTimeProvider());

    private async Task<long> Export(IExportTarget target, TextWriter? errors = null)
    {
        using var client = new KvClient(new KvClientOptions().WithNodes(_ring.Urls), new HttpClient(_views));
        var listing = new WholeListing(client, "", TimeSpan.Zero, _notes.Add, TimeProvider.System)
        {
            After = target.Start.After,
        };
        using var progress = new Progress(errors ?? TextWriter.Null, isTerminal: false, TimeProvider.System);
        using (target)
            return await new Exporter(target, progress).RunAsync(client, listing);
    }
}
