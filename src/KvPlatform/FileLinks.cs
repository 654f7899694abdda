using Microsoft.Win32.SafeHandles;

namespace KvPlatform;

/// <summary>Makes links to files that their owner may delete at any time.</summary>
internal sealed class FileLinks : IDisposable
{
    private readonly List<SafeFileHandle> _handles = [];

    /// <summary>Makes a link that leads to the file's path, and so breaks when the file is deleted.</summary>
    /// <returns>False on Windows, which lets few users do that.</returns>
    public static bool TryPoint(string file, string link)
    {
        if (OperatingSystem.IsWindows())
            return false;
        File.CreateSymbolicLink(link, file);
        return true;
    }

    /// <summary>
    /// Makes a link that survives the file's deletion, at least until this is disposed. On Linux it leads to an open
    /// handle, which works across disks. Elsewhere it is a hard link.
    /// </summary>
    /// <returns>False if no hard link can be made, as from one disk to another.</returns>
    /// <exception cref="FileNotFoundException">The file is gone.</exception>
    public bool TryHold(string file, string link)
    {
        if (!OperatingSystem.IsLinux())
            return TryHardLink(file, link);

        _handles.Add(File.OpenHandle(file, share: FileShare.ReadWrite));
        File.CreateSymbolicLink(link, $"/proc/self/fd/{_handles[^1].DangerousGetHandle()}");
        return true;
    }

    public void Dispose() => _handles.ForEach(handle => handle.Dispose());

    /// <inheritdoc cref="TryHold" path="/returns|/exception"/>
    internal static bool TryHardLink(string file, string link)
    {
        try
        {
            File.CreateHardLink(Path.GetFullPath(link), Path.GetFullPath(file));
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return File.Exists(file) ? false : throw new FileNotFoundException($"{file} is gone", file, e);
        }
    }
}
