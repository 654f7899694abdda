namespace KvPlatform;

/// <summary>Gives a new file the rights of the one that it will replace.</summary>
internal static class FileRights
{
    /// <summary>Copies the mode, or on Windows the access list.</summary>
    /// <param name="staysWritable">Whether this user must be able to open the new file again to write.</param>
    public static void Copy(string from, FileStream to, bool staysWritable = false)
    {
        var added = staysWritable ? UnixFileMode.UserWrite : UnixFileMode.None;
        if (OperatingSystem.IsWindows())
            AccessList.Copy(from, to.Name, staysWritable);
        else
            File.SetUnixFileMode(to.SafeFileHandle, File.GetUnixFileMode(from) | added);
    }
}
