namespace KvCluster.Tests.Releases;

/// <summary>A test that is skipped, with the reason, where there can be no <see cref="ReleasedBuild"/>.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ReleasedBuildFactAttribute : FactAttribute
{
    public ReleasedBuildFactAttribute(string commit) =>
        Skip = Task.Run(new ReleasedBuild(commit).Refusal).GetAwaiter().GetResult();
}
