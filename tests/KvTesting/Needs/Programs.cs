namespace KvTesting.Needs;

/// <summary>Where this machine has the optional programs; null for one that it lacks.</summary>
public static class Programs
{
    private const string DebianPostgres = "/usr/lib/postgresql";
    private const string SystemPython = "/usr/bin/python3";

    /// <summary>The headless shell opens a page for less than half the CPU time of a whole browser.</summary>
    public static string? Chromium => Environment.GetEnvironmentVariable("KV_CHROMIUM")
        ?? Find("chromium-headless-shell")
        ?? Find("chromium") ?? Find("chromium-browser") ?? Find("google-chrome") ?? Find("chrome");

    /// <summary>The downloads come first, since tests/install.sh adds Go where the system's is too old.</summary>
    public static string? Go => SearchPath.Prepend(Downloads)
        .Select(folder => Path.Combine(folder, "go")).FirstOrDefault(File.Exists);

    /// <summary>The folder with <c>initdb</c> and <c>postgres</c>.</summary>
    public static string? PostgresFolder => SearchPath.Concat(DebianPostgresFolders()).FirstOrDefault(
        folder => File.Exists(Path.Combine(folder, "initdb")) && File.Exists(Path.Combine(folder, "postgres")));

    /// <summary>The system's packages serve only its own Python, which may not be the one on the path.</summary>
    public static string Python => Environment.GetEnvironmentVariable("KV_PYTHON") is [_, ..] chosen
        ? chosen
        : File.Exists(SystemPython) ? SystemPython : "python3";

    /// <summary>The benchmarks use it too, and do not have the downloads in their path.</summary>
    public static string? Redis => SearchPath.Append(Downloads)
        .Select(folder => Path.Combine(folder, "redis-server")).FirstOrDefault(File.Exists);

    /// <summary>Where tests/install.sh puts the packages of <see cref="Need.TypeScript"/>.</summary>
    public static string NodeModules => Repository.PathOf("artifacts/tools/typescript/node_modules");

    /// <summary>Where tests/install.sh puts the script of <see cref="Need.Axe"/>.</summary>
    public static string Axe => Repository.PathOf("artifacts/tools/axe/node_modules/axe-core/axe.min.js");

    private static string Downloads => Path.Combine(Repository.Root, "artifacts/tools/bin");

    private static string[] SearchPath => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);

    internal static string? Find(string name) =>
        SearchPath.Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);

    /// <summary>Lets this process and its children start what tests/install.sh has downloaded.</summary>
    internal static void AddDownloadsToPath() => Environment.SetEnvironmentVariable(
        "PATH", string.Join(Path.PathSeparator, [.. SearchPath, Downloads]));

    private static IEnumerable<string> DebianPostgresFolders() =>
        (Directory.Exists(DebianPostgres) ? Directory.GetDirectories(DebianPostgres) : [])
            .OrderByDescending(folder => int.TryParse(Path.GetFileName(folder), out var version) ? version : 0)
            .Select(folder => Path.Combine(folder, "bin"));
}
