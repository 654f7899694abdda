using System.ComponentModel;
using System.Diagnostics;

namespace KvPlatform.Processes;

/// <summary>The members of the scope's job, or only the root if the system has refused a job.</summary>
internal sealed class WindowsFamily(Lineage? lineage) : IProcessFamily, IDisposable
{
    private Process? _root;

    public void SetRoot(int id) => _root = Open(id);

    public IReadOnlyList<int> Look()
    {
        if (lineage is { IsTight: true })
            return new WindowsJob(lineage.Handle).Members().FindAll(id => id != lineage.Owner);
        return _root is { HasExited: false } ? [_root.Id] : [];
    }

    /// <summary>Windows has no signals, so each kills, also the descendants that are in no job.</summary>
    public void Send(int id, int signal)
    {
        using var process = Open(id);
        try
        {
            // Windows reuses an id soon, so the process may be another by now.
            if (Look().Contains(id))
                process?.Kill(entireProcessTree: true);
        }
        catch (Exception e) when (e is AggregateException or Win32Exception)
        {
            // The next look finds what has survived.
        }
    }

    public void Dispose() => _root?.Dispose();

    /// <returns>Null if it has ended, or is another user's.</returns>
    private static Process? Open(int id)
    {
        if (!Process.TryGetProcessById(id, out var process))
            return null;
        try
        {
            // While the handle is open, no other process gets the id.
            _ = process.SafeHandle;
            return process;
        }
        catch (Exception e) when (e is InvalidOperationException or Win32Exception)
        {
            process.Dispose();
            return null;
        }
    }
}
