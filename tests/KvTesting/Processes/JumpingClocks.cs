using CliWrap;

namespace KvTesting.Processes;

/// <summary>Sets the wall clocks of some nodes ahead, all at once. The machine's clock stays right.</summary>
public sealed class JumpingClocks : IDisposable
{
    private readonly TestFolder _folder = new();

    /// <param name="nodes">It affects their next launch.</param>
    /// <param name="seconds">The size of the jump.</param>
    public JumpingClocks(IEnumerable<Node> nodes, int seconds = 2 * 86_400)
    {
        var library = Path.Combine(_folder.Path, "jumping-clocks.so");
        var source = Repository.PathOf("tests/KvTesting/Processes/jumping-clocks.c");
        Cli.Wrap("cc").WithArguments(["-shared", "-fPIC", "-o", library, source]).Succeed();
        foreach (var node in nodes)
        {
            node.Variables["LD_PRELOAD"] = library;
            node.Variables["CLOCK_JUMP_FILE"] = JumpFile;
            node.Variables["CLOCK_JUMP_SECONDS"] = $"{seconds}";
        }
    }

    private string JumpFile => Path.Combine(_folder.Path, "ahead");

    public void Jump() => File.WriteAllText(JumpFile, "");

    public void Correct() => File.Delete(JumpFile);

    public void Dispose() => _folder.Dispose();
}
