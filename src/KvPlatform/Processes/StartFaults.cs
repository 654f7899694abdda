using System.ComponentModel;

namespace KvPlatform.Processes;

/// <summary>What can go wrong in starting a program on Unix only.</summary>
internal static class StartFaults
{
    private const int UnknownFormat = 8;

    /// <summary>The runtime has decoded arguments and variables, and can give a child only UTF-8.</summary>
    public static bool IsDamaged(string text) => !OperatingSystem.IsWindows() && text.Contains('\uFFFD');

    /// <summary>The file is neither a program nor a script that names its interpreter.</summary>
    public static bool LacksInterpreter(Win32Exception error) =>
        !OperatingSystem.IsWindows() && error.NativeErrorCode == UnknownFormat;
}
