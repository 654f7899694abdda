// Runs the dotnet command, and keeps its output for the case that it fails.

(int Exit, List<string> Output) DotNet(string[] arguments, bool inBackground = false)
{
    // Linux keeps a priority for each thread, so it must be set before the program has any.
    var isNice = inBackground && !OperatingSystem.IsWindows();
    string[] command = isNice ? ["nice", "-n", "19", "dotnet"] : ["dotnet"];
    string[] words = [.. command[1..], .. arguments, "--nologo", "--verbosity", "quiet"];
    var start = new System.Diagnostics.ProcessStartInfo(command[0], words)
    {
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };
    using var process = System.Diagnostics.Process.Start(start);
    // On Windows the class holds for all threads, and the processes that this one starts inherit it.
    if (inBackground && !isNice)
        process.PriorityClass = System.Diagnostics.ProcessPriorityClass.Idle;

    var errors = process.StandardError.ReadToEndAsync();
    var output = process.StandardOutput.ReadToEnd();
    process.WaitForExit();
    var lines = $"{errors.Result}\n{output}".Split(new[] { '\r', '\n' }, StringSplitOptions.RemoveEmptyEntries);
    return (process.ExitCode, lines.ToList());
}
