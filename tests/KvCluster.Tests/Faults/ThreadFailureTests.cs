namespace KvCluster.Tests.Faults;

public sealed class ThreadFailureTests
{
    /// <summary>A folder as standard input makes the loop that reads it throw.</summary>
    [Fact, OnlyOn(Systems.Unix)]
    public async Task An_exception_outside_the_actors_ends_the_process_with_a_line_in_the_log()
    {
        NodeErrors.Expect(2008);
        NodeErrors.Expect("Unhandled exception");
        NodeErrors.Expect("crashed with exit code 134");
        using var folder = new TestFolder();
        string[] run =
        [
            KvNodeBinary.Path, "run", "--end-with-stdin", "--data", folder.Path,
            "--http-port", "0", "--remote-port", "0", "--pbm-port", "0",
        ];
        using var node =
            new ChildProcess(["-c", """ulimit -c 0; exec dotnet "$@" < /""", "-", .. run], program: "bash");

        await node.WaitForExit(Eventually.Patience);

        Assert.NotEqual(0, node.ExitCode);
        Assert.Matches(@"\[2008\]: the thread '.+' failed, so the process ends: ", node.Output);
    }
}
