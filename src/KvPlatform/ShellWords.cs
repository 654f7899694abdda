namespace KvPlatform;

/// <summary>Words the commands that a message offers for pasting: for a POSIX shell, or for PowerShell.</summary>
internal sealed record ShellWords(bool IsPowerShell)
{
    public static ShellWords Here { get; } = new(OperatingSystem.IsWindows());

    /// <summary>In Windows PowerShell, the bare name stands for another command.</summary>
    public string Curl => IsPowerShell ? "curl.exe" : "curl";

    /// <summary>On Windows, curl otherwise refuses a CA that publishes no list of revocations.</summary>
    public string CurlTrusting(string file) => $"{(IsPowerShell ? "--ssl-no-revoke " : "")}--cacert {Quote(file)}";

    public string ProgramFile(string name) => IsPowerShell ? $"{name}.exe" : name;

    public string ScriptFile(string name) => IsPowerShell ? $"{name}.cmd" : name;

    public string Quote(string word) => $"'{word.Replace("'", IsPowerShell ? "''" : @"'\''")}'";

    /// <summary>Starts a program by its path.</summary>
    public string Call(IEnumerable<string> words) => (IsPowerShell ? "& " : "") + string.Join(' ', words.Select(Quote));

    public string Variable(string name) => IsPowerShell ? $"$env:{name}" : $"${name}";

    /// <param name="word">It has no character that a shell treats specially.</param>
    public string Set(string name, string word) =>
        IsPowerShell ? $"$env:{name} = {Quote(word)}" : $"export {name}={word}";

    public string SetToOutput(string name, string command) =>
        IsPowerShell ? $"$env:{name} = {command}" : $"export {name}=$({command})";
}
