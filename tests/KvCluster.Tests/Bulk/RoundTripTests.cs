using System.Diagnostics;

namespace KvCluster.Tests.Bulk;

/// <summary>What export takes from a ring, import puts back. On the way, <c>sed</c> renames the prefix.</summary>
[Collection(nameof(SharedRing))]
public sealed class RoundTripTests(SharedRing ring) : IDisposable
{
    private static readonly string[] Texts =
        ["=1+1", "a,b;c", "\"q\"", "1\r\n2\n", " 50%41 ", "é😀", "\0\u001B", "\uFEFF\uFFFF", "{\"a\":1}", "007"];

    private readonly Entries _entries = new(ring.Cluster[0].Url);

    public void Dispose() => _entries.Dispose();

    [Theory, Needs(Need.ShellTools)]
    [InlineData("jsonl", "{\"key\":")]
    [InlineData("csv", "key,val")]
    public async Task Every_byte_and_expiry_comes_back_through_a_file_and_a_pipe(string format, string start)
    {
        using var shell = new Shell(ring.Cluster[0].Url);
        var prefix = $"=trip-{format}";
        await Task.WhenAll(
        [
            .. Texts.Select(text => _entries.Put($"{prefix}-old/{text}", Encoding.UTF8.GetBytes(text))),
            _entries.Put($"{prefix}-old/empty", [], ttl: 3_600_000),
            _entries.Put($"{prefix}-old/bytes", [.. Enumerable.Range(0, 70_000).Select(i => (byte)i)], ttl: 7_200_000),
            _entries.Put($"{prefix}-old", [1]),
        ]);
        var clock = Stopwatch.StartNew();

        var said = await shell.Run(
            $"""
            set -eo pipefail
            akka-kv export out.{format} --prefix {prefix}-old/ --timeout 1m
            sed -i s/-old/-file/ out.{format}
            akka-kv import out.{format} --timeout 1m
            akka-kv export --format {format} --prefix {prefix}-old/ --timeout 1m | sed s/-old/-pipe/ |
                akka-kv import --timeout 1m
            echo $(head -c 7 out.{format}) *
            """);

        Assert.EndsWith($"\n{start} akka-kv out.{format}", said);
        var old = await _entries.Under($"{prefix}-old/");
        Assert.Equal(Texts.Length + 2, old.Count);
        foreach (var way in (string[])["file", "pipe"])
        {
            var copy = await _entries.Under($"{prefix}-{way}/");
            Assert.Equal(old.Select(Untimed), copy.Select(Untimed));
            // A ttl begins when its put arrives.
            var delays = old.Zip(copy, (before, after) => after.ExpiresAt - before.ExpiresAt).OfType<long>();
            Assert.All(delays, delay => Assert.InRange(delay, -1000, clock.ElapsedMilliseconds + 1000));
        }

        Assert.Contains($"Exported {old.Count} entries to out.{format}.", said);
    }

    [Fact]
    public async Task An_export_brings_a_deleted_entry_back()
    {
        using var kv = new Commands(ring.Cluster[0].Url);
        await _entries.Put("exported/k", [0xFF, 0]);

        await kv.Succeed("export out --prefix exported/");
        await kv.Succeed("delete exported/k");
        var said = await kv.Succeed("import out");

        Assert.EndsWith("Imported 1 entry.", said);
        Assert.Equal([new("k", "/wA=")], await _entries.Under("exported/"));
    }

    [Fact, Needs(Need.ShellTools, Need.Curl, Need.Jq)]
    public async Task Only_an_export_without_a_view_reads_a_ring_that_opens_none()
    {
        using var shell = new Shell(ring.Cluster[0].Url);

        var said = await shell.Run(
            """
            echo '{"operations":[{"op":"put","key":"viewless/k","text":"v"}]}' | akka-kv transaction > /dev/null
            view() { curl -sS -X "$1" "${KV_URL}v0/view?$2"; }
            views=$(for _ in 1 2 3 4; do view POST prefix=viewless/ | jq -r .view; done)
            akka-kv export --prefix viewless/ --timeout 1s; echo "exit $?"
            akka-kv export --prefix viewless/ --no-view --timeout 1m
            for id in $views; do view DELETE "id=$id"; done
            """);

        Assert.Matches("(?s)add --no-view.*exit 3\n.*\"viewless/k\".*Exported 1 entry.$", said);
    }

    private static (string, string, bool) Untimed(Entries.Entry entry) =>
        (entry.Key, entry.Value, entry.ExpiresAt is null);
}
