// Runs other programs, and keeps their output for the case that they fail.

(int Exit, List<string> Output) DotNet(string[] arguments, bool inBackground = false)
{
    string[] words = [.. arguments, "--nologo", "--verbosity", "quiet"];
    // Linux keeps a priority for each thread, so it must be set before the program has any.
    if (inBackground && !OperatingSystem.IsWindows())
        return Run("nice", ["-n", "19", "dotnet", .. words]);
    using var process = Start("dotnet", words);
    // On Windows the class holds for all threads, and the processes that this one starts inherit it.
    if (inBackground)
        process.PriorityClass = System.Diagnostics.ProcessPriorityClass.Idle;
    return Finish(process);
}

// Ends the build if the program fails. The message leaves out the later arguments, which may hold a key.
void Require(string program, params string[] arguments)
{
    if (Run(program, arguments) is (not 0 and var exit, var output))
        throw new CakeException($"{program} {arguments[0]} ended with status {exit}\n{string.Join("\n", output)}");
}

(int Exit, List<string> Output) Run(string program, params string[] arguments)
{
    using var process = Start(program, arguments);
    return Finish(process);
}

System.Diagnostics.Process Start(string program, string[] arguments)
{
    try
    {
        return System.Diagnostics.Process.Start(new System.Diagnostics.ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        });
    }
    catch (System.ComponentModel.Win32Exception e)
    {
        var reason = new System.ComponentModel.Win32Exception(e.NativeErrorCode).Message;
        throw new CakeException($"{program} cannot be started: {reason}. Install it, or add its folder to PATH.");
    }
}

(int Exit, List<string> Output) Finish(System.Diagnostics.Process process)
{
    var errors = process.StandardError.ReadToEndAsync();
    var output = process.StandardOutput.ReadToEnd();
    process.WaitForExit();
    var lines = $"{errors.Result}\n{output}".Split(new[] { '\r', '\n' }, StringSplitOptions.RemoveEmptyEntries);
    return (process.ExitCode, lines.ToList());
}
