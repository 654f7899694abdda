namespace KvMutants.Building;

/// <summary>
/// Compiles a project with edits, as its build does, but for its analyzers: no mutant has to have style. The compiler
/// is the server that builds use, too: it knows all references already.
/// </summary>
internal sealed class ProjectCompiler
{
    /// <summary>Outputs that nobody reads here, and warnings that are errors.</summary>
    private static readonly string[] Dropped = ["/out:", "/refout:", "/doc:", "/embed:", "/warnaserror", "/noconfig"];

    private readonly string _project;
    private readonly CompilerArguments _original;

    private ProjectCompiler(string project, CompilerArguments original) => (_project, _original) = (project, original);

    /// <param name="project">Relative to the repository; it must have been built.</param>
    public static async Task<ProjectCompiler> Of(string project) =>
        new(project, await CompilerArguments.Of(Repository.PathOf(project)));

    /// <summary>Writes the assembly with these edits into a folder, under its own name.</summary>
    /// <exception cref="InvalidOperationException">An edit does not fit, or what comes of it is no C#.</exception>
    public Task Compile(IReadOnlyList<Edit> edits, string folder) => Compile(
        edits.GroupBy(edit => edit.File).ToDictionary(
            ofFile => ofFile.Key,
            ofFile => ofFile.Aggregate(Read(ofFile.Key), (text, edit) => edit.Apply(text))),
        folder);

    /// <inheritdoc cref="Compile(IReadOnlyList{Edit}, string)"/>
    /// <param name="sources">The text of each changed file, by its path in the repository.</param>
    public async Task Compile(Dictionary<string, string> sources, string folder)
    {
        var arguments = _original.Arguments.Where(argument => !Dropped.Any(argument.StartsWith)).ToList();
        foreach (var (file, text) in sources)
            arguments[arguments.IndexOf(Path.GetRelativePath(_project, file))] = await Write(file, text);
        arguments.Add(await Write(nameof(BugSwitch), BugSwitch.Reader));
        arguments.Add($"/out:\"{Path.Combine(folder, Path.GetFileName(_project))}.dll\"");
        var response = Path.Combine(folder, "mutant.rsp");
        await File.WriteAllLinesAsync(response, arguments);
        await Tool.Run(
            Repository.PathOf(_project),
            ["exec", _original.Compiler, "/noconfig", "/shared", "/skipanalyzers+", $"@{response}"]);

        async Task<string> Write(string file, string text)
        {
            var path = Path.Combine(folder, file.Replace('/', '-'));
            await File.WriteAllTextAsync(path, text);
            return $"\"{path}\"";
        }
    }

    /// <param name="file">Relative to the repository.</param>
    public static string Read(string file) => File.ReadAllText(Repository.PathOf(file));
}
