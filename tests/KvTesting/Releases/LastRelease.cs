namespace KvTesting.Releases;

/// <summary>The release whose programs keep working, and whose rings upgrade node by node.</summary>
public static class LastRelease
{
    /// <summary>1.1.0-alpha.0.2418.</summary>
    public const string Commit = "ac782fd";

    /// <summary>With <c>KV_RELEASED=write</c>, the tests write the release's lists before they read them.</summary>
    public static bool IsBeingRecorded { get; } = Environment.GetEnvironmentVariable("KV_RELEASED") == "write";

    public static string PathOf(string file) => Path.Combine(Repository.Root, "tests", "Released", Commit, file);
}
