namespace Style.Tests;

/// <summary>The repository's code, projects and documents, without what is built or measured.</summary>
internal static class SourceTree
{
    private static readonly string[] Skipped =
    [
        "bin", "obj", "artifacts", "data", "node_modules", "TestResults", ".git", ".vs", ".idea", ".venv",
        ".mypy_cache", ".pytest_cache",
    ];

    private static readonly string[] TextFiles = [".cs", ".csproj", ".editorconfig", ".md", ".sh", ".sln"];

    private static readonly string[] DeploymentFiles =
        ["", ".conf", ".json", ".service", ".timer", ".tpl", ".txt", ".yaml", ".yml"];

    private static readonly Lazy<List<SourceFile>> Everything = new(() => Load(TextFiles));

    public static IReadOnlyList<SourceFile> All => Everything.Value;

    /// <summary>Configuration, units, charts, and files without an extension, such as the Dockerfile.</summary>
    public static IReadOnlyList<SourceFile> Deployment => Load(DeploymentFiles);

    /// <summary>The C# files under any of these folders.</summary>
    public static IEnumerable<SourceFile> CSharp(params string[] folders) =>
        All.Where(file => file.Path.EndsWith(".cs", StringComparison.Ordinal) && folders.Any(file.IsUnder));

    public static IReadOnlyList<SourceFile> Python => Load([".py"]);

    public static IReadOnlyList<SourceFile> Go => Load([".go"]);

    public static IEnumerable<SourceFile> Projects(params string[] folders) =>
        All.Where(file => file.Path.EndsWith(".csproj", StringComparison.Ordinal) && folders.Any(file.IsUnder));

    public static SourceFile File(string path) =>
        All.FirstOrDefault(file => file.Path == path)
        ?? throw new FileNotFoundException($"no {path} in the repository");

    private static List<SourceFile> Load(string[] extensions) => [.. Walk(new DirectoryInfo(Repository.Root))
        .Where(file => extensions.Contains(file.Extension))
        .Select(file => new SourceFile(
            Path.GetRelativePath(Repository.Root, file.FullName).Replace('\\', '/'),
            System.IO.File.ReadAllText(file.FullName).Replace("\r\n", "\n", StringComparison.Ordinal)))
        .OrderBy(file => file.Path, StringComparer.Ordinal)];

    private static IEnumerable<FileInfo> Walk(DirectoryInfo folder) => folder.EnumerateFiles()
        .Concat(folder.EnumerateDirectories().Where(sub => !Skipped.Contains(sub.Name)).SelectMany(Walk));
}
