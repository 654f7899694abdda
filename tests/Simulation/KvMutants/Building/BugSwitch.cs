namespace KvMutants.Building;

/// <summary>
/// Puts many bugs into one build, each behind a variable of the environment (Untch's mutant schemata), since compiling
/// the node takes longer than finding most bugs. A member then has one body for each of its bugs, and its own.
/// </summary>
internal sealed class BugSwitch
{
    /// <summary>Has the name of the bug that acts.</summary>
    public const string Variable = "KV_SEEDED_BUG";

    /// <summary>The code that reads the variable, as a file of the project.</summary>
    public const string Reader = $$"""
        internal static class SeededBug
        {
            public static readonly string? Name = System.Environment.GetEnvironmentVariable("{{Variable}}");
        }
        """;

    private readonly Dictionary<string, SourceFile> _files = [];
    private readonly HashSet<string> _names = [];
    private readonly Func<string, string> _read;

    /// <param name="mutants">Of one project. Those that change more than bodies are left out.</param>
    /// <param name="read">Returns the text of a file of the repository.</param>
    public BugSwitch(IEnumerable<Mutant> mutants, Func<string, string> read)
    {
        _read = read;
        foreach (var mutant in mutants)
            TryAdd(mutant);
    }

    /// <summary>The text of each changed file, by its path in the repository.</summary>
    public Dictionary<string, string> Sources =>
        _files.ToDictionary(file => file.Key, file => file.Value.WithAllBugs());

    public bool Has(Mutant mutant) => _names.Contains(mutant.Name);

    private void TryAdd(Mutant mutant)
    {
        var changes = mutant.Edits.GroupBy(edit => edit.File).Select(edits =>
        {
            var file = _files.GetValueOrDefault(edits.Key) ?? new SourceFile(_read(edits.Key));
            var edited = new SourceFile(edits.Aggregate(file.Text, (text, edit) => edit.Apply(text)));
            return (Path: edits.Key, File: file, Edited: edited);
        }).ToList();
        if (changes.Exists(change => change.File.WithoutBodies != change.Edited.WithoutBodies))
            return;
        _names.Add(mutant.Name);
        foreach (var (path, file, edited) in changes)
        {
            _files[path] = file;
            file.Bugs.Add((mutant.Name, edited));
        }
    }

    private sealed class SourceFile(string text)
    {
        private readonly List<MemberBody> _bodies = MemberBody.AllIn(text);

        public string Text => text;

        public List<(string Name, SourceFile Edited)> Bugs { get; } = [];

        public string WithoutBodies => MemberBody.Replace(text, _bodies, _ => "{}");

        public string WithAllBugs() => MemberBody.Replace(text, _bodies, index =>
        {
            var own = _bodies[index];
            var branches = string.Concat(
                from bug in Bugs
                let block = bug.Edited._bodies[index].Block
                where block != own.Block
                select $"if (global::SeededBug.Name == \"{bug.Name}\") {block} else ");
            var body = $"{{ {branches}{own.Block} }}";
            return branches == "" ? null : own.IsGetter ? $"{{ get {body} }}" : body;
        });
    }
}
