using System.Runtime.InteropServices;

namespace KvTesting.Platform;

/// <summary>Temporary folders and files that behave alike on all systems.</summary>
public static class TestFiles
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <returns>The path by which the system itself names the folder.</returns>
    public static string CreateFolder(string prefix)
    {
        // On Windows, this expands short names such as RUNNER~1.
        var path = Path.GetFullPath(Directory.CreateTempSubdirectory(prefix).FullName);
        // On macOS, /var and /tmp are links into /private.
        return OperatingSystem.IsMacOS() && Directory.Exists($"/private{path}") ? $"/private{path}" : path;
    }

    public static void DeleteFolder(string path) => OnceClosed(() => Directory.Delete(path, recursive: true));

    public static void Replace(string target, string source) =>
        OnceClosed(() => File.Move(source, target, overwrite: true));

    /// <summary>Points a link at another folder in one step, which .NET cannot do. Not for Windows.</summary>
    public static void Redirect(string link, string folder)
    {
        Directory.CreateSymbolicLink(link + ".new", folder);
        if (Rename(link + ".new", link) != 0)
            throw new IOException($"cannot redirect {link}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    /// <summary>
    /// Windows refuses to delete or replace a file that is open: in a node that reads it, in a process that is still
    /// ending, or in a virus scanner. If that lasts, the last attempt throws.
    /// </summary>
    private static void OnceClosed(Action change)
    {
        if (!OperatingSystem.IsWindows() || !SpinWait.SpinUntil(() => Succeeds(change), Patience))
            change();
    }

    private static bool Succeeds(Action change)
    {
        try
        {
            change();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    [DllImport("libc", EntryPoint = "rename", SetLastError = true)]
    private static extern int Rename(
        [MarshalAs(UnmanagedType.LPUTF8Str)] string from, [MarshalAs(UnmanagedType.LPUTF8Str)] string to);
}
