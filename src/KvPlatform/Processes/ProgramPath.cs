namespace KvPlatform.Processes;

/// <summary>
/// Finds a program as a shell does. .NET would look beside this program and in the working folder first, and so run a
/// file that somebody has left there.
/// </summary>
internal static class ProgramPath
{
    private const UnixFileMode Executable =
        UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <param name="searchPath">The value of <c>PATH</c>. It counts only for a name without a folder.</param>
    /// <returns>The full path, or null.</returns>
    public static string? Find(string name, string? searchPath)
    {
        // Windows would hand a batch file to its shell, which reads the arguments in its own way.
        var file = OperatingSystem.IsWindows() && Path.GetExtension(name).ToUpperInvariant() is not (".EXE" or ".COM")
            ? $"{name}.exe"
            : name;
        if (Path.GetFileName(file) != file)
            return File.Exists(file) ? Path.GetFullPath(file) : null;
        return (searchPath ?? "/usr/bin:/bin").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => Path.GetFullPath(Path.Combine(folder, file)))
            .FirstOrDefault(IsProgram);
    }

    private static bool IsProgram(string path)
    {
        try
        {
            return File.Exists(path) && (OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & Executable) != 0);
        }
        catch (FileNotFoundException)
        {
            // A symbolic link to nothing.
            return false;
        }
    }
}
