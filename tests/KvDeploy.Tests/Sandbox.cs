using KvTesting.Network;
using KvTesting.Platform;

namespace KvDeploy.Tests;

/// <summary>
/// Stands in for a container of the <see cref="Image"/>: process 1 of its own namespaces, without capabilities, on a
/// read-only root.
/// </summary>
internal sealed class Sandbox : IDisposable
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);

    private readonly string[] _entry;

    public Sandbox(NetworkNamespace space, string address, SandboxSpec spec)
    {
        var ids = spec.User.Split(':');
        _entry =
        [
            "netns", "exec", space.Name, "bwrap", "--unshare-pid", "--as-pid-1", "--unshare-uts",
            "--hostname", spec.Host.Split('.')[0], "--proc", "/proc", "--dev", "/dev", .. Image.Files,
            .. spec.Mounts.SelectMany(mount =>
                (string[])["--dir", Path.GetDirectoryName(mount.Key)!, "--bind", mount.Value, mount.Key]),
            "--remount-ro", "/", "--chdir", "/",
            "setpriv", "--reuid", ids[0], "--regid", ids[1], "--clear-groups", "--inh-caps=-all",
            // The runtime is tuned for a short life, as in the other processes of a test run.
            "env", "-i", "DOTNET_TC_CallCountThreshold=4000", "DOTNET_TieredPGO=0", "DOTNET_EnableWriteXorExecute=0",
            // A name has all its addresses in /etc/hosts.
            "RESOLV_MULTI=on", .. Image.Environment,
            .. spec.Environment.Select(variable => $"{variable.Key}={variable.Value}"),
        ];
        Address = address;
        Process = Begin(spec.Command);
    }

    public string Address { get; }

    public ChildProcess Process { get; }

    /// <summary>Starts a further command with the same network, files, user and environment.</summary>
    public ChildProcess Begin(IEnumerable<string> command) => new([.. _entry, .. command], program: "ip");

    public async Task<(int ExitCode, string Output)> Try(params IEnumerable<string> command)
    {
        using var process = Begin(command);
        await process.WaitForExit(Limit);
        return (process.ExitCode, process.Output);
    }

    public async Task<string> Run(params IEnumerable<string> command)
    {
        var (exitCode, output) = await Try(command);
        Assert.True(exitCode == 0, $"{string.Join(' ', command)} ended with {exitCode}: {output}");
        return output;
    }

    public async Task Stop(int exitCode = 0)
    {
        // bwrap passes no signal on.
        Signal.Send(Assert.Single(LinuxProcess.Of(Process.Id).Children), Signal.Terminate);
        await Process.WaitForExit(Limit);
        Assert.Equal(exitCode, Process.ExitCode);
    }

    public void Dispose() => Process.Dispose();
}

/// <param name="User">As <c>uid:gid</c>.</param>
/// <param name="Mounts">For each path inside, the one outside.</param>
internal sealed record SandboxSpec(
    string Host, string User, IEnumerable<string> Command, Dictionary<string, string> Environment,
    Dictionary<string, string> Mounts);
