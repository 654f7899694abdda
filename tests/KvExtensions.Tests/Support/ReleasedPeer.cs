using System.Text;

namespace KvExtensions.Tests.Support;

/// <summary>The program in tests/Released/Peer, running on the packages of a released commit.</summary>
internal sealed class ReleasedPeer(ChildProcess process) : IDisposable
{
    private int _asked;

    /// <summary>Its last element is the line that is not yet written.</summary>
    private string[] Lines => process.StandardOutput.Split('\n');

    public static async Task<ReleasedPeer> Start(string commit, string[] arguments)
    {
        using var build = new ChildProcess([Repository.PathOf("tests/Released/peer.sh"), commit], program: "bash");
        await build.WaitForExit(TimeSpan.FromMinutes(4));
        Assert.True(build.ExitCode == 0, $"the packages of {commit} were not built:\n{build.Output}");
        var program = Repository.PathOf($"artifacts/released/{commit}-peer/Peer.dll");
        return new(new ChildProcess([program, .. arguments], hasInput: true));
    }

    /// <summary>One at a time.</summary>
    public async Task<string> Ask(string command)
    {
        await process.Input.WriteAsync(Encoding.UTF8.GetBytes(command + "\n"));
        await process.Input.FlushAsync();
        _asked++;
        await Eventually.Holds(
            () => Lines.Length > _asked || process.HasExited, $"the released program's answer to '{command}'",
            2 * Eventually.Patience);
        Assert.False(process.HasExited, $"the released program ended at '{command}':\n{process.Output}");
        return Lines[_asked - 1];
    }

    public void Dispose() => process.Dispose();
}
