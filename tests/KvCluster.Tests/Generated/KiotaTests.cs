namespace KvCluster.Tests.Generated;

/// <summary>The OpenAPI description, as a generator of clients reads it.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.Time)]
public sealed class KiotaTests(SharedRing ring)
{
    private const string Halfway = "waiting for the kill";

    private const string Tour = """
        get: 00FF0A
        unchanged: no value
        stale put: 412 urn:akka-kv:problem:precondition-failed, explained
        batch: 201 no value
        batch: 201 no value
        batch: 200 second
        batch: 404 urn:akka-kv:problem:not-found
        list: one, expires
        list: two
        list: second
        range: 2 lines
        watch: second
        deleted: 404 urn:akka-kv:problem:not-found, explained
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    [Fact]
    public async Task A_client_that_Kiota_generates_works_before_and_after_a_node_is_killed()
    {
        using var project = new KiotaProject();
        await project.Install();

        Assert.DoesNotContain("warn", await project.Generate(new Uri(ring.Urls[0], "/openapi/v1.json")));
        await project.Build();
        using var program = project.Start(ring.Urls.Take(3));
        await Eventually.Holds(
            () => Task.FromResult(program.Output), output => output.Contains(Halfway) || program.HasExited,
            "the program is halfway", Limit);
        await ring.Cluster[0].Kill();
        try
        {
            await program.WaitForExit(Limit);
        }
        finally
        {
            await ring.Cluster.Restart(ring.Cluster[0]);
            await ring.WaitUntilServing();
        }

        Assert.True(program.ExitCode == 0, program.Output);
        Assert.Equal($"{Tour}\n{Halfway}\n{Tour}\nkept: through the first node\n", program.Output);
    }
}
