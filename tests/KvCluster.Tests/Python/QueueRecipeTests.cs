using CliWrap;
using KvCluster.Tests.Clients;

namespace KvCluster.Tests.Python;

/// <summary>Runs docs/use/queue.md.</summary>
[Collection(nameof(SharedRing))]
public sealed class QueueRecipeTests(SharedRing ring) : IDisposable
{
    private static readonly RecipePage Page = new("queue.md");

    private readonly TestFolder _folder = new();

    [Fact]
    [Needs(Need.Curl, Need.Jq)]
    public async Task The_example_with_curl_prints_what_the_page_says() => Assert.Equal(
        Blocks("text")[0], await RecipePage.Run(ring, new RecipePage("recipes.md").Functions + Page.All("bash")));

    [Fact]
    [Needs(Need.Python)]
    public async Task The_example_in_Python_prints_what_the_page_says_and_ends_by_itself()
    {
        using var example = Start(ring.Cluster, "-c", Page.All("python"));

        await example.Finish();

        // On a busy machine an attempt may time out, which the workers log as an error.
        Assert.Equal(Blocks("text")[1], example.StandardOutput);
    }

    [Fact]
    [Needs(Need.Python)]
    public Task Each_failure_ends_as_the_page_says() => Cli.Wrap(Programs.Python)
        .WithArguments(["-m", "pytest", "-q", "-p", "no:cacheprovider", ProgramFile("queue_cases.py")])
        .WithEnvironmentVariables(Prepare(ring.Cluster).ToDictionary(pair => pair.Key, string? (pair) => pair.Value))
        .MustPass();

    [Fact]
    [Needs(Need.Python)]
    public async Task No_job_is_lost_or_finished_twice_when_a_worker_and_a_node_are_killed()
    {
        using var cluster = await Cluster.Start(new RingOptions { JoinsCluster = false });
        using var doomed = Start(cluster, ProgramFile("queue_crowd.py"), "hang");
        await doomed.Says("holding");
        doomed.Kill();
        using var crowd = Start(cluster, ProgramFile("queue_crowd.py"));
        await crowd.Repeats("before");

        await cluster[0].Kill();
        await crowd.Repeats("without the node");
        await cluster.Restart(cluster[0]);
        await crowd.Repeats("with the node again");

        Assert.Contains("checked", await crowd.Finish(), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private static string[] Blocks(string language) =>
        [.. Page.Blocks.Where(block => block[0] == language).Select(block => block[1])];

    private static string ProgramFile(string name) =>
        Repository.PathOf($"tests/KvCluster.Tests/Python/programs/{name}");

    private ChildProcess Start(Cluster cluster, params string[] arguments) =>
        new(["-u", .. arguments], Prepare(cluster), Programs.Python, hasInput: true);

    /// <summary>Saves the page's class as the module <c>recipe</c>.</summary>
    /// <returns>The variables with which a program finds that module, the client and the ring.</returns>
    private Dictionary<string, string> Prepare(Cluster cluster)
    {
        File.WriteAllText(Path.Combine(_folder.Path, "recipe.py"), Blocks("python")[0]);
        return new(ClientVariables.For(cluster))
        {
            ["PYTHONPATH"] = $"{_folder.Path}{Path.PathSeparator}{Repository.PathOf("clients/python/src")}",
            ["PYTHONDONTWRITEBYTECODE"] = "1",
        };
    }
}
