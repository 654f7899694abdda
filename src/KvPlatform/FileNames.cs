namespace KvPlatform;

/// <summary>How the systems differ in the names of files.</summary>
internal static class FileNames
{
    /// <summary>Without the prefix <c>\\?\</c>, Windows takes no longer path for a folder.</summary>
    private const int LongestPlainPath = 247;

    /// <summary>On Windows these stand for devices in every folder, with any extension.</summary>
    private static readonly string[] Devices =
        ["CON", "PRN", "AUX", "NUL", .. "0123456789".SelectMany(digit => new[] { $"COM{digit}", $"LPT{digit}" })];

    /// <summary>How the system's usual file system compares names.</summary>
    public static StringComparison Comparison =>
        OperatingSystem.IsLinux() ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase;

    public static bool AllowColons => !OperatingSystem.IsWindows();

    /// <summary>Whether every system takes this for an ordinary file directly inside a folder.</summary>
    public static bool IsPortable(string name) => name is [.., not ('.' or ' ')]
        && !name.Any(letter => letter is < ' ' or '/' or '\\' or ':' or '*' or '?' or '"' or '<' or '>' or '|')
        && !Devices.Contains(name.Split('.')[0].TrimEnd(' '), StringComparer.OrdinalIgnoreCase);

    /// <summary>A full path as a direct call to Windows needs it. .NET does the same for its own calls.</summary>
    public static string ForWindows(string fullPath) => fullPath switch
    {
        { Length: <= LongestPlainPath } or ['\\', '\\', '?' or '.', '\\', ..] => fullPath,
        ['\\', '\\', .. var share] => @"\\?\UNC\" + share,
        _ => @"\\?\" + fullPath,
    };
}
