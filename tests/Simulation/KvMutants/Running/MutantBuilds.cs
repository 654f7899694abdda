using KvMutants.Building;

namespace KvMutants.Running;

/// <summary>Compiles each project once with most of its bugs, and once more for each of the others.</summary>
internal sealed class MutantBuilds(IReadOnlyList<Mutant> mutants) : IDisposable
{
    private readonly Dictionary<string, (ProjectCompiler Compiler, BugSwitch Bugs)> _projects = [];
    private readonly DirectoryInfo _shared = Directory.CreateTempSubdirectory("kv-mutants-");

    /// <summary>Replaces one assembly of the copy, so that the bug acts there.</summary>
    public async Task PutInto(ProgramCopy copy, Mutant mutant)
    {
        if (!_projects.TryGetValue(mutant.Project, out var project))
        {
            var alike = mutants.Where(other => other.Edits.Count > 0 && other.Project == mutant.Project);
            _projects[mutant.Project] = project =
                (await ProjectCompiler.Of(mutant.Project), new BugSwitch(alike, ProjectCompiler.Read));
        }

        if (!project.Bugs.Has(mutant))
        {
            await project.Compiler.Compile(mutant.Edits, copy.Folder);
            return;
        }

        var name = $"{Path.GetFileName(mutant.Project)}.dll";
        var assembly = Path.Combine(_shared.FullName, name);
        if (!File.Exists(assembly))
            await project.Compiler.Compile(project.Bugs.Sources, _shared.FullName);
        File.Copy(assembly, Path.Combine(copy.Folder, name), overwrite: true);
        copy.Bug = mutant.Name;
    }

    public void Dispose() => _shared.Delete(recursive: true);
}
