using System.Text.RegularExpressions;
using KvCluster.Tests.Clients;
using KvTesting.Platform;

namespace KvCluster.Tests.Go;

/// <summary>Runs samples/go.</summary>
[Needs(Need.Go)]
public sealed class SampleTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private string Mailer => Path.Combine(_folder.Path, "mailer");

    /// <summary>Both instances know only two nodes, and each of those is killed in turn.</summary>
    [Fact]
    public async Task Two_instances_keep_their_settings_a_leader_and_an_exact_count_across_killed_nodes()
    {
        await Build();
        using var cluster = await Cluster.Start(new RingOptions { JoinsCluster = false });
        using var ring = new RawClient(cluster[4].Url);
        using var first = Start(cluster[0], cluster[1]);
        await Logs(first, "leading");
        using var second = Start(cluster[0], cluster[1]);
        await MailsTo("ada@example.com");
        Assert.DoesNotContain("leading", second.Output, StringComparison.Ordinal);

        await cluster[0].Kill();
        await MailsTo("bob@example.com");
        await cluster.Restart(cluster[0]);
        await cluster[1].Kill();
        await MailsTo("eve@example.com");
        first.Send(Signal.Terminate);
        await first.Finish();
        await Logs(second, "leading");
        await Put(ring, "mail/config/to", "joe@example.com");
        await Logs(second, "sent to=joe@example.com");

        await Put(ring, "mail/config/to", "");
        await Eventually.Holds(() => IsEachJobCountedOnce(ring), "as many sent as scheduled");
        Assert.Empty(await ring.List("mail/failed/"));

        async Task MailsTo(string address)
        {
            await Put(ring, "mail/config/to", address);
            await Logs(first, $"configured to={address}");
            await Logs(second, $"configured to={address}");
            await Eventually.Holds(
                () => (first.Output + second.Output).Contains($"sent to={address}", StringComparison.Ordinal),
                $"a mail to {address}");
        }
    }

    [Fact]
    public async Task Jobs_have_the_keys_and_values_of_the_recipe()
    {
        await Build();
        using var cluster = await Cluster.Start(1);
        using var ring = new RawClient(cluster[0].Url);
        await Put(ring, "mail/jobs/1-new", """{"payload":"ada@example.com","attempts":0,"wait":0}""");
        await Put(ring, "mail/jobs/2-lapsed", """{"payload":"bob@example.com","attempts":1,"wait":0.5,"error":null}""");
        await Put(ring, "mail/jobs/3-claimed", """{"payload":"eve@example.com","attempts":1,"wait":3600}""");
        await Put(ring, "mail/jobs/4-spent", """{"payload":{"a":1},"attempts":5,"wait":0,"error":"too bad"}""");
        await Put(ring, "mail/jobs/5-failing", """{"payload":"no address","attempts":4,"wait":0}""");
        await Put(ring, "mail/jobs/6-malformed", "{}");

        using var mailer = Start(cluster[0]);

        await Holds("mail/sent", "^2$");
        await Holds("mail/failed/4-spent", """^{"error":"too bad","payload":{"a":1}}$""");
        await Holds("mail/jobs/5-failing", """^{"payload":"no address","attempts":5,"wait":32,"error":".+"}$""");
        await Holds("mail/failed/6-malformed", """^{"error":"not a job.*","payload":"{}"}$""");
        await Eventually.Holds(async () => (await ring.List("mail/jobs/")).Count == 2, "two jobs left");
        await Holds("mail/jobs/3-claimed", "\"attempts\":1,");

        Task Holds(string key, string pattern) => Eventually.Holds(
            () => ring.Get(key), answer => Regex.IsMatch(answer.Body, pattern), key, Eventually.Patience);
    }

    public void Dispose() => _folder.Dispose();

    private static Task Logs(ChildProcess instance, string text) => Eventually.Holds(
        () => Task.FromResult(instance.Output), log => log.Contains(text, StringComparison.Ordinal), text,
        Eventually.Patience);

    private static Task Put(RawClient ring, string key, string value) =>
        Eventually.Holds(() => ring.Put(key, value), answer => answer.IsSuccess, $"PUT {key}", Eventually.Patience);

    /// <summary>True if no job is left, and both counters agree and have not changed meanwhile.</summary>
    private static async Task<bool> IsEachJobCountedOnce(RawClient ring)
    {
        var sent = await ring.Get("mail/sent");
        return sent.IsSuccess && (await ring.List("mail/jobs/")).Count == 0
            && (await ring.Get("mail/scheduled")).Body == sent.Body && (await ring.Get("mail/sent")).Body == sent.Body;
    }

    private Task Build() => GoTool.In(Repository.PathOf("samples/go"), "build", "-o", Mailer).MustPass();

    private ChildProcess Start(params Node[] nodes) => new(
        [],
        new Dictionary<string, string>
        {
            ["KV_URL"] = string.Join(',', nodes.Select(node => node.Url)),
            ["KV_API_KEY"] = "",
            ["KV_CA"] = "",
        },
        Mailer, hasInput: true);
}
