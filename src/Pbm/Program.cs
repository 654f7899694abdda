using KvPlatform;
using KvPlatform.Processes;

namespace Pbm;

/// <summary>
/// <c>pbm</c>: sends a command to a running node and prints the reply. Only the node knows which commands exist.
/// </summary>
internal static class Program
{
    public const int Done = 0;
    public const int Failed = 1;
    public const int BadUsage = 2;
    public const int NoConnection = 3;

    private static async Task<int> Main(string[] args)
    {
        FirstProcess.EndOnSignals();
        ConsoleText.Prepare();
        var options =
            PbmOptions.Read(args, Environment.GetEnvironmentVariable, Console.Out, Console.Error, out var exitCode);
        if (options is null)
            return exitCode;
        using var node = new NodeClient(options, Console.Out, Console.Error);
        return options.Command.Length > 0 ? await node.RunAsync(options.Command) : await new Prompt(node).RunAsync();
    }
}
