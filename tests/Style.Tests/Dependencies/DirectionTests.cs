using ArchUnitNET.Domain;
using ArchUnitNET.Fluent.Slices;
using ArchUnitNET.xUnit;

namespace Style.Tests.Dependencies;

/// <summary>Dependencies point one way, between projects and between the folders of each.</summary>
public sealed class DirectionTests
{
    [Theory]
    [InlineData("KvPlatform")]
    [InlineData("Pbm", "KvPlatform")]
    [InlineData("KvCommands", "KvPlatform", "Akka.Kv.Client")]
    [InlineData("Akka.Kv.Client")]
    [InlineData("Akka.Kv.Extensions", "Akka.Kv.Client")]
    [InlineData("Akka.Kv.Coordination", "Akka.Kv.Client", "Akka", "Akka.Coordination", "Akka.Hosting")]
    [InlineData("Akka.Kv.Aspire.Hosting")]
    [InlineData("KvMessages", "Akka")]
    [InlineData("KvHttp", "KvMessages", "KvPlatform", "Akka")]
    [InlineData(
        "KvNode", "KvMessages", "KvHttp", "KvCommands", "KvPlatform",
        "Akka", "Akka.Cluster", "Akka.Cluster.Sharding", "Akka.Remote", "Akka.Persistence", "Akka.Persistence.Sql")]
    public void Of_our_projects_and_of_Akka_a_project_uses_only_these(string project, params string[] allowed)
    {
        var ours = SourceTree.Projects("src", "tests", "bench").Select(file => file.Name).ToList();
        var assembly = Product.Architecture.Assemblies.Single(assembly => assembly.Name == project);

        Assert.Empty(assembly.ReferencedAssemblyNames
            .Where(name => ours.Contains(name) || name.StartsWith("Akka", StringComparison.Ordinal))
            .Except(allowed));
    }

    [Theory]
    [InlineData("KvMessages")]
    [InlineData("KvHttp")]
    [InlineData("KvNode")]
    [InlineData("KvCommands")]
    [InlineData("Akka.Kv.Client")]
    [InlineData("Akka.Kv.Extensions")]
    public void Folders_form_no_circle(string project)
    {
        var folders = new SliceRuleCreator();
        folders.SetSliceAssignment(new SliceAssignment(
            type => Product.FolderOf(type, project) is { } name ? SliceIdentifier.Of(name) : SliceIdentifier.Ignore(),
            $"that are folders of {project}"));

        new GivenSlices(folders).Should().BeFreeOfCycles().Check(Product.Architecture);
    }
}
