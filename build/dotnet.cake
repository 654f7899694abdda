// Runs the dotnet command, and keeps its output for the case that it fails.

(int Exit, List<string> Output) DotNet(string[] arguments, bool inBackground = false)
{
    var line = new ProcessArgumentBuilder().Append($"-n {(inBackground ? 19 : 0)} dotnet");
    foreach (var argument in arguments)
        line.AppendQuoted(argument);
    var settings = new ProcessSettings
    {
        Arguments = line.Append("--nologo --verbosity quiet"),
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };
    var exit = StartProcess("nice", settings, out var output, out var errors);
    return (exit, [.. errors.Concat(output).Where(text => text is not null)]);
}
