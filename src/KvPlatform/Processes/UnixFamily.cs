namespace KvPlatform.Processes;

/// <summary>
/// A process belongs if it did at the last look, has the mark or the scope's pipe, or is a child of the owner of a
/// tight scope. So do its descendants.
/// </summary>
internal sealed class UnixFamily(string mark, Lineage? lineage) : IProcessFamily
{
    private readonly bool _hasProcFolder = OperatingSystem.IsLinux();
    private HashSet<(int Id, string Started)> _known = [];
    private List<int> _adopted = [];

    /// <summary>Null once the owner has ended, since another process may get its id.</summary>
    private int? Adopter =>
        lineage is { IsTight: true, Owner: var owner } && (owner == Environment.ProcessId || owner == ParentId())
            ? owner
            : null;

    public void SetRoot(int id) => Keep(Candidates(), process => process.Id == id || IsKnown(process));

    public IReadOnlyList<int> Look()
    {
        var adopter = Adopter;
        var all = Candidates();
        if (adopter is { } parent)
            all.AddRange(ProcFolder.HiddenChildrenOf(parent));
        var heirs = lineage is null ? [] : Sharing(lineage.Handle, all);
        Keep(all, one => IsKnown(one) || one.IsMarked || heirs.Contains(one.Id) || one.Parent == adopter);
        return [.. _known.Select(one => one.Id).Order()];
    }

    /// <inheritdoc cref="ProcessTree.NoteOrphans"/>
    public void NoteOrphans()
    {
        var adopted = Adopter is { } adopter ? ProcFolder.ChildrenOf(adopter) : [];
        if (adopted.Except(_adopted).Any())
            Look();
        _adopted = adopted;
    }

    public void Send(int id, int signal) => SignalRelay.Send(id, signal);

    private bool IsKnown(RunningProcess process) => _known.Contains((process.Id, process.Started));

    private void Keep(List<RunningProcess> all, Func<RunningProcess, bool> isChosen) =>
        _known = [.. RunningProcess.Families(all, isChosen).Select(one => (one.Id, one.Started))];

    private List<RunningProcess> Candidates() =>
        (_hasProcFolder ? ProcFolder.Processes(mark) : ProcessTools.Processes(mark))
        .FindAll(process => process.Id != lineage?.Owner && process.Id != lineage?.Guard);

    private HashSet<int> Sharing(int pipe, List<RunningProcess> all) =>
        _hasProcFolder ? ProcFolder.Sharing(pipe, all.Select(process => process.Id)) : ProcessTools.Sharing(pipe);

    [DllImport("libc", EntryPoint = "getppid")]
    private static extern int ParentId();
}
