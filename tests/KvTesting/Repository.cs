namespace KvTesting;

/// <summary>The tree that this was built from.</summary>
public static class Repository
{
    private const string Solution = "Akka.Kv.sln";

    public static string Root { get; } = FindRoot();

    /// <summary>Debug or Release, as this was built, and so the other projects, too.</summary>
    public static string Configuration { get; } = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    public static string PathOf(string file) => Path.Combine(Root, file);

    /// <summary>Where the build has put a program.</summary>
    public static string OutputOf(string project) =>
        PathOf(Path.Combine(project, "bin", Configuration, new DirectoryInfo(AppContext.BaseDirectory).Name));

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (folder is not null && !File.Exists(Path.Combine(folder.FullName, Solution)))
            folder = folder.Parent;
        return folder?.FullName
            ?? throw new DirectoryNotFoundException($"no {Solution} above {AppContext.BaseDirectory}");
    }
}
