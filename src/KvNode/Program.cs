using KvNode.Commands;
using KvPlatform;
using KvPlatform.Processes;

namespace KvNode;

/// <summary>The node's command line. Read <see cref="RunCommand"/> next.</summary>
internal static class Program
{
    private static Task<int> Main(string[] args)
    {
        FirstProcess.EndOnSignals();
        ConsoleText.Prepare();
        return CommandLine.RunAsync(args, CommandLine.Invocation);
    }
}
