namespace KvCluster.Tests.Snapshots;

/// <summary>A test that is skipped without SeaweedFS, except on the build machine, where it then fails.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class SeaweedFactAttribute : FactAttribute
{
    public SeaweedFactAttribute()
    {
        if (Seaweed.Program is null && Environment.GetEnvironmentVariable("CI") != "true")
            Skip = Seaweed.Missing;
    }
}
