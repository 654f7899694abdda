using KvHttp.Front;

namespace KvNode.MultiNode.Supervision;

/// <summary>A new actor must be put into the tree, and a new part must be made to throw.</summary>
public sealed class TreeSpecs
{
    /// <summary>Each serves one request or command, which has a deadline.</summary>
    private static readonly string[] OfRequests =
    [
        "BatchCoordinator", "ClusterInquiry", "KeyTransfer", "KeyInquiry", "LevelWait", "NodeAsk",
        "RangeCoordinator", "ReplicaAsk", "SingleCoordinator", "StreamPort", "VersionProbe",
        "LoadSampler", "ProcedureActor", "ViewPageStream",
    ];

    /// <summary>Their parents are Akka's, which restart them.</summary>
    private static readonly string[] UnderAkka = ["HostLogger", "SchedulerEntity"];

    /// <summary>They do one job and stop.</summary>
    private static readonly string[] ShortLived =
    [
        "backup", "catch-up", "cluster-tail", "first-contact", "hint-delivery", "index-builder", "migration",
        "restamper", "ring-inquiry",
    ];

    [Fact]
    public void Every_actor_is_in_the_tree_or_serves_a_request()
    {
        var actors = new[] { typeof(NodeHost), typeof(HttpFront) }.SelectMany(type => type.Assembly.GetTypes())
            .Where(type => type.IsAssignableTo(typeof(ActorBase)) && !type.IsAbstract).Select(type => type.Name);

        Assert.Equal(
            Sorted(actors), Sorted([.. Failures.Parts.Select(part => part.Actor.Name), .. OfRequests, .. UnderAkka]));
    }

    [Fact]
    public void Every_long_lived_part_has_a_test_in_which_it_throws() => Assert.Equal(
        Sorted(Failures.Parts.Select(part => part.Name).Except(ShortLived)),
        Sorted([.. RestartSpecs.Parts, .. SingleNodeSpecs.Vital, .. SingleNodeSpecs.Others]));

    [Fact]
    public void Every_parent_in_the_tree_states_its_strategy() => Assert.All(
        Failures.Parts.Where(part => part.Children.Count > 0),
        part => Assert.Contains(
            "new TreeStrategy(",
            File.ReadAllText(Directory.GetFiles(
                Repository.PathOf("src/KvNode"), $"{part.Actor.Name}.cs", SearchOption.AllDirectories).Single())));

    [Fact]
    public void The_architecture_page_draws_every_part()
    {
        var page = File.ReadAllText(Repository.PathOf("ARCHITECTURE.md"));
        var drawing = page[page.IndexOf("## Supervision", StringComparison.Ordinal)..].Split("```")[1];

        Assert.Empty(Failures.Parts.Select(part => part.Name).Except(drawing.Split([' ', '\n', ',', '*'])));
    }

    private static string[] Sorted(IEnumerable<string> names) => [.. names.Order(StringComparer.Ordinal)];
}
