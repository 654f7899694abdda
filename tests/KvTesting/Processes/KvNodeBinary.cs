namespace KvTesting.Processes;

/// <summary>
/// Where the built node is, and the program that gives it commands: of the same configuration (Debug or Release) as
/// these tests.
/// </summary>
public static class KvNodeBinary
{
    /// <summary>The published one starts faster; it is of no use when something was built since.</summary>
    public static string Path { get; } = Newest(Find("KvNode"), Repository.PathOf("artifacts/KvNode/KvNode.dll"));

    public static string Pbm => Find("Pbm");

    private static string Newest(params string[] nodes) => nodes.Where(File.Exists).MaxBy(node =>
        new FileInfo(node).Directory!.GetFiles("Kv*.dll").Max(file => file.LastWriteTimeUtc))!;

    private static string Find(string project)
    {
        var path = System.IO.Path.Combine(Repository.OutputOf($"src/{project}"), project + ".dll");
        return File.Exists(path) ? path : throw new FileNotFoundException($"{project} is not built", path);
    }
}
